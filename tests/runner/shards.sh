# shellcheck shell=bash disable=SC2034,SC2154 # check and its parts share their variables
# Sourced by check: reads the table of the soak's shards, and finds the files on which the result of each depends.

SHARD_TABLE=tests/soak/shards

# The names of all shards, in the order of the table.
shards=()
declare -A shard_section=() shard_load=() shard_module=() shard_sources=()

# For each shard, a line with the test patterns and the options of each of its variants. The seed of a run chooses one.
declare -A shard_variants=()

# Prints the sources of the classes that have long tests, of their own or inherited.
long_test_sources() {
    local tag='@Tag\("soak"\)' heirs='' known='' found
    while found=$(grep -rlE "$tag$heirs" --include='*.java' -- */*/src/test/java) && [ "$found" != "$known" ]; do
        known=$found
        heirs="| extends ($(xargs basename -s .java <<<"$known" | paste -s -d '|'))\b"
    done
    xargs -r grep -LE '^(public )?abstract class' <<<"$known"
}

# Reads the table, and refuses it unless every long test is in a shard.
read_shards() {
    local name load tests test source section=other
    local -A taken_methods=() rest_taker=()
    local long_tests table
    long_tests=$(long_test_sources)
    table=$(sed -E '/^(#|$)/d' $SHARD_TABLE)
    while read -r test; do
        [ -z "$test" ] || taken_methods[${test%%#*}]+="+${test#*#}"
    done <<<"$(grep -oE '[^ ]+#[^ ]+' <<<"$table")"
    while read -r name load tests; do
        if [[ $name$load =~ ^\[(gate|doctor|other)]$ ]]; then
            section=${BASH_REMATCH[1]}
            continue
        fi
        [[ $name =~ ^[a-z][a-z0-9-]*([/%][1-9][0-9]*)?$ && $load =~ ^(compute|light|heavy|alone)$ && -n $tests ]] ||
            die "$SHARD_TABLE: the line '$name $load $tests' is not NAME[/PARTS|%PARTS] compute|light|heavy|alone TEST..." 65
        read_shard "$name" "$load" "$tests"
    done <<<"$table"
    for source in $long_tests; do
        [ -n "${rest_taker[$source]:-}" ] || die "$source has long tests; add its class, without methods, to a shard in $SHARD_TABLE" 65
    done
}

# Adds the shards of one line of the table. It uses the variables of read_shards.
read_shard() {
    local name=${1%[/%]*} parts=${1#*[/%]} words test class source path module='' sources='' patterns='' part shard
    read -ra words <<<"$3"
    for test in "${words[@]}"; do
        class=${test%%#*}
        source=$(grep -F "/${class//.//}.java" <<<"$long_tests")
        [ -f "$source" ] || die "$SHARD_TABLE: $class in the shard $name must name exactly one class with long tests" 65
        [ "${module:=${source%%/src/*}}" = "${source%%/src/*}" ] || die "$SHARD_TABLE: the shard $name has tests of two modules" 65
        path=${source#*/src/test/java/}
        sources+=$source$'\n'
        patterns+=,${path%.java}${test#"$class"}
        if [ "$test" = "$class" ]; then
            [ -z "${rest_taker[$source]:-}" ] || die "$SHARD_TABLE: the shards ${rest_taker[$source]} and $name both have all of $class" 65
            rest_taker[$source]=$name
            [ -z "${taken_methods[$class]:-}" ] || patterns+=",!${path%.java}#${taken_methods[$class]#+}"
        fi
    done
    [[ $1 == *[/%]* ]] || parts=1
    for ((part = 1; part <= parts; part++)); do
        shard=$name
        [[ $1 != */* || $parts -eq 1 ]] || shard+=-$part
        if [ -z "${shard_load[$shard]:-}" ]; then
            shards+=("$shard")
            shard_section[$shard]=$section shard_load[$shard]=$2 shard_module[$shard]=$module
        elif [[ $section != gate && "${shards[-1]} ${shard_load[$shard]} ${shard_module[$shard]}" == "$shard $2 $module" ]]; then
            shard_variants[$shard]+=$'\n'
        else
            die "$SHARD_TABLE: two shards have the name $shard; variants must be adjacent, have one load and module, and not be in the gate" 65
        fi
        shard_sources[$shard]+=$sources
        shard_variants[$shard]+="${patterns#,} -Dquorate.part=$part -Dquorate.parts=$parts"
    done
}

# Prints the module $1 and all that it depends on, directly or not, as alternatives of a regular expression.
with_dependencies() {
    awk -v start="$1" '
        function visit(module,    names, i) {
            if (module == "" || seen[module]++) return
            printf "%s%s", module == start ? "" : "|", module
            for (i = split(needs[module], names); i > 0; i--) visit(directory[names[i]])
        }
        FNR == 1 { split(FILENAME, path, "/"); directory[path[2]] = path[1] "/" path[2] }
        match($0, /<artifactId>quorate-[a-z-]+/) { needs[directory[path[2]]] = needs[directory[path[2]]] " " substr($0, RSTART + 20, RLENGTH - 20) }
        END { visit(start) }' "${modules[@]/%//pom.xml}"
}

# Reads the sources of a shard of the system tests, and succeeds if they start no other programs than the daemon, pmxcfs, and those of
# the QDevice. The shard is then told so, and fails if it starts any other (JavaCommand).
runs_only_daemons() {
    ! grep -F /src/test/ | xargs grep -qE 'BootedMachine|MachinePool|JavaCommand\.(quorate|LAUNCHER)|\bfs\(|"\.\./\.\."'
}

# Passes those lines through that end with the path of a file on which the result of the shard $1 depends. Of the tests' classes, those are
# the ones that it uses, and those that set up the shared disks. The test resources of another module count only if the shard names them.
inputs_of() {
    local module=${shard_module[$1]} sources used unused='^$' named
    sources=$(with_used_sources <<<"${shard_sources[$1]}")
    used="JDK|pom.xml|.mvn|$(with_dependencies "$module")"
    if [ "${shard_section[$1]}" = doctor ]; then
        # What the doctor concludes from the facts is tested without machines.
        used='ops/diagnosis/src/main/java/org/quorate/diagnosis/(probe|transport)'
    elif [ "$module" = tests/system ]; then
        used+='|api|packaging|quorate|docs/java/examples'
        # The programs of the QDevice start through the top package of the command line.
        ! runs_only_daemons <<<"$sources" || unused='^(daemons/ha-daemons|ops/(agent|diagnosis|management)|ops/cli/.*/org/quorate/cli/[a-z]+)/'
    fi
    ! xargs grep -qF '"../../ansible"' <<<"$sources" || used+='|ansible'
    named=$(xargs grep -ohE '[a-z-]+/src/test/' "$module/pom.xml" <<<"$sources" | sed 's|^|/|' | paste -s -d '|')
    sources=$sources awk -v used="^($used)(/|\$)" -v unused="$unused" -v module="$module/" -v tests="^$module/${named:+|$named}" '
        BEGIN { for (i = split(ENVIRON["sources"], list); i > 0; i--) sources[list[i]] }
        { path = $0; sub(/^[0-9a-f]+  /, "", path) }
        path in sources { print; next }
        path !~ used || path ~ unused { next }
        path ~ /\/src\/test\/java\// ? index(path, module) == 1 && path ~ /SetUp\.java$/ : path !~ /\/src\/test\// || path ~ tests'
}

# Prints the files of the working tree that pass the test $1, whether they are committed or not, each with a NUL at its end.
files_that_are() {
    local listed
    git ls-files -z --cached --others --exclude-standard | LC_ALL=C sort -zu | while IFS= read -rd '' listed; do
        if [ -f "$listed" ] && test "$1" "$listed"; then
            printf '%s\0' "$listed"
        fi
    done
}

# Prints the checksum and the path of each file. The package also gets the files' modes and a part of the JDK, so those have lines too.
file_checksums() {
    files_that_are -e | xargs -0 sha1sum --
    files_that_are -x | xargs -0 printf '755  %s\n'
    [ ! -r "${JAVA_HOME:-}/release" ] || echo "$(digest <"$JAVA_HOME/release")  JDK"
}

digest() {
    sha1sum | cut -c 1-12
}

# Prints a digest of which tests the shard $1 has.
digest_tests() {
    digest_inputs "$1" </dev/null
}

# Reads the output of file_checksums, and prints a digest of the shard $1 and its files.
digest_inputs() {
    { echo "${shard_variants[$1]}" && inputs_of "$1"; } | digest
}
