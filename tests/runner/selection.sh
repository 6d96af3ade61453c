# shellcheck shell=bash disable=SC2034,SC2154 # check and its parts share their variables
# Sourced by check: decides which tests run.

# The directories of all modules, in build order.
mapfile -t modules <<<"$(sed -n 's|.*<module>\(.*\)</module>.*|\1|p' pom.xml)"

# For each module that has tests to run, surefire's patterns for them.
declare -A selected=()

# JUnit's tag expression for the tests to run.
tags='!soak'

# The descriptions of the tests that were left out, for the last line of the report.
left_out=()

select_modules() {
    local module name
    for module; do
        name=${module#*/}
        selected[$module]="org/quorate/${name//-//}/**/*Test"
    done
}

# Drops the module $1 from the selection; $2 describes that for the report.
leave_out() {
    if [ -n "${selected[$1]:-}" ]; then
        unset "selected[$1]"
        left_out+=("$2")
    fi
}

# Adds the class of the source file $1 to the selection; $2 is "#method" or empty.
select_class() {
    local module=${1%%/src/*} class=${1#*/src/test/java/}
    class=${class%.java}${2:-}
    [[ ,${selected[$module]:-}, == *",$class,"* ]] || selected[$module]=${selected[$module]:+${selected[$module]},}$class
}

# Selects CLASS or CLASS#METHOD. A class name may begin with its package, or the end of it, if two modules have such a class.
select_test() {
    local class=${1%%#*} source
    local method=${1#"$class"}
    for source in $(find ./*/*/src/test/java -path "*/${class//.//}.java" -printf '%p\n' | cut -c 3-); do
        select_class "$source" "$method"
        # A long test runs if it is selected by name.
        if [ -n "$method$soak" ] || grep -q '^@Tag("soak")' "$source"; then
            tags='soak|!soak'
        fi
    done
    [ ${#selected[@]} -gt 0 ] || die "there is no test class $class" 64
}

# Selects the module $1 and all that depend on it, directly or not.
select_dependents() {
    local module affected=${1#*/}
    select_modules "$1"
    for module in "${modules[@]}"; do
        if grep -qE "<artifactId>quorate-($affected)</artifactId>" "$module/pom.xml"; then
            affected+="|${module#*/}"
            select_modules "$module"
        fi
    done
}

# Selects the modules whose tests or POM name the file $1 or one of its parent directories by a path from the repository root.
select_readers() {
    local path=$1 reader
    while [[ $path == */* ]]; do
        for reader in $(git grep -lE "${path}[\"<]" -- '*/*/pom.xml' '*/src/test/*.java'); do
            select_modules "$(cut -d / -f 1,2 <<<"$reader")"
        done
        path=${path%/*}
    done
}

# Selects the tests that scan all modules for files of the same type as $1.
select_scanners() {
    local test
    if [[ $1 == */src/main/*.java ]]; then
        test=core/config/src/test/java/org/quorate/config/key/KeysInSourcesTest.java
    elif [[ $1 == *.sh ]] || head -n 1 "$1" 2>/dev/null | grep -qE '^#!.*sh\b'; then
        test=tests/system/src/test/java/org/quorate/system/ShellScriptsTest.java
    else
        return 0
    fi
    select_class "$test"
}

select_for_change() {
    local module
    module=$(cut -d / -f 1,2 <<<"$1")
    case $1 in
    */src/test/java/*Test.java)
        if [ -f "$1" ] && [ "$(git grep --untracked -lw "$(basename "$1" .java)" -- '*.java')" = "$1" ]; then
            select_class "$1"
        else
            select_modules "$module"
        fi
        ;;
    */src/test/*) select_modules "$module" ;;
    */*/src/* | */*/pom.xml) select_dependents "$module" ;;
    docs/java/examples/* | packaging/* | quorate) select_dependents daemons/daemon && select_modules ops/agent ;;
    ansible/*) select_class tests/system/src/test/java/org/quorate/system/AnsibleSyntaxTest.java ;;
    docs/* | *.md | LICENSE | tests/soak/ledger) ;;
    *) select_modules "${modules[@]}" ;;
    esac
    select_readers "$1"
    select_scanners "$1"
}

# Selects what the changes since the commit $1 can affect, committed or not. The architecture tests read all files, and always run.
select_changed() {
    local base=$1 changed path
    [ -n "$base" ] || base=$(git merge-base HEAD origin/main 2>/dev/null || git merge-base HEAD main) ||
        die "there is no branch main to compare with; name a commit after --changed" 64
    changed=$(git diff --name-only --no-renames "$base" -- && git ls-files --others --exclude-standard) ||
        die "git cannot list the changes since $base" 64
    while read -r path; do
        [ -z "$path" ] || select_for_change "$path"
    done <<<"$changed"
    select_modules tests/architecture
    maven_options+=("-Dquorate.modules=$(joined "${!selected[@]}")")
    echo "check: the changes since $(git rev-parse --short "$base") affect $(printf '%s\n' "${!selected[@]}" | sort | xargs)"
}

# Prints the sources of the selected test classes.
selected_sources() {
    local module pattern patterns long='^@Tag("soak")'
    for module in "${!selected[@]}"; do
        IFS=, read -ra patterns <<<"${selected[$module]}"
        for pattern in "${patterns[@]}"; do
            if [[ $pattern == *'**'* ]]; then
                grep -rsL --include='*Test.java' "$long" "$module/src/test/java"
            else
                echo "$module/src/test/java/${pattern%%#*}.java"
            fi
        done
    done
}

# Reads the paths of test sources, and prints them and the test code of their modules that they name, directly or not.
with_used_sources() {
    awk '
        function add(file) {
            if (!seen[file]++) queue[count++] = file
        }
        function index_classes(module,    find, file, name) {
            find = "find " module (module ~ /^tests/ ? "/src" : "/src/test") " -name \"*.java\" ! -path \"*/applications/*\""
            while ((find | getline file) > 0) {
                name = file
                gsub(/.*\/|\.java$/, "", name)
                classes[module, name] = classes[module, name] " " file
            }
            close(find)
        }
        NF { add($0) }
        END {
            for (next_file = 0; next_file < count; next_file++) {
                print source = module = queue[next_file]
                sub(/\/src\/.*/, "", module)
                if (!indexed[module]++) index_classes(module)
                while ((getline line <source) > 0) {
                    if (line ~ /^ *[\/*]/) continue
                    for (; match(line, /[A-Za-z0-9_]+/); line = substr(line, RSTART + RLENGTH)) {
                        for (i = split(classes[module, substr(line, RSTART, RLENGTH)], files); i > 0; i--) add(files[i])
                    }
                }
                close(source)
            }
        }'
}
