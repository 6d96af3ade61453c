# shellcheck shell=bash disable=SC2034,SC2154 # check and its parts share their variables
# Sourced by check: builds once, and then runs the selected tests in parallel lanes.
#
# Tests of real processes mostly wait, but are sensitive to scheduling delays. Pure tests are CPU-bound, and do not depend on timing. So
# the former get a high priority and the latter a low one, and together they keep the CPUs busy.

logs=$root/target/check
failed_steps=()

# An optional wrapper command under which each lane runs Maven.
around=()

# Maven's own JVM lives for minutes and shares the CPUs with the tests, so the optimizing compiler would cost more than it saves.
export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UseTransparentHugePages -Xms256m --sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:-}"

say() {
    printf 'check: %d:%02d %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"
}

# Runs a command with its output in the log $1, and shows which test classes it has finished, and its CPU time.
logged() {
    local name=$1 line TIMEFORMAT=$'\n''%0U+%0S s of CPU time'
    shift
    # A background job ignores SIGINT, and would outlive Ctrl-C.
    { time env --default-signal=INT "$@" </dev/null; } 2>&1 | tee -a "$logs/$name.log" |
        grep --line-buffered -E 'Tests run: .* -- in |^[0-9+]+ s of CPU time$' |
        while read -r line; do
            say "$name: ${line#\[*\] }"
        done
    return "${PIPESTATUS[0]}"
}

declare -A steps=()

# Starts a function in the background as the step $1.
start() {
    "${@:2}" &
    steps[$1]=$!
}

# Waits for the step $1, and notes if it has failed.
finish_step() {
    wait "${steps[$1]}" || failed_steps+=("$1")
    unset "steps[$1]"
}

finish_steps() {
    local name
    for name in "${!steps[@]}"; do
        finish_step "$name"
    done
}

joined() {
    local IFS=,
    echo "$*"
}

# Sets the array "command" to the call of Maven, named $1, for the tests of the modules $2 with the patterns $3 and the tag expression $4.
set_test_command() {
    # jar:jar leaves the jars as they are, and only tells Maven where they are.
    command=(mvn "${maven_options[@]}" -pl "$2" -am jar:jar surefire:test "-Dtest=$3" "-Dgroups=$4" -DexcludedTestGroups=
        "-DtempDir=surefire-$1" -Dsurefire.failIfNoSpecifiedTests=false)
    # 64 simulated nodes and their checkers outgrow the heap that pom.xml gives to tests. Only this variable overrides the command line.
    [[ $3 != *LargeStackTest* ]] || command=(env _JAVA_OPTIONS=-Xmx3g "${command[@]}")
}

# Runs the lane $1 with the niceness $2 in $3 JVMs: the selected tests with the tag expression $4, of the modules that match $5.
lane() {
    local name=$1 niceness=$2 forks=$3 lane_tags=$4 module own=() patterns=() command
    for module in "${!selected[@]}"; do
        if [[ $module =~ $5 ]]; then
            own+=("$module")
            patterns+=("${selected[$module]}")
        fi
    done
    [ ${#own[@]} -gt 0 ] || return 0
    set_test_command "$name" "$(joined "${own[@]}")" "$(joined "${patterns[@]}")" "($tags)$lane_tags"
    # A test that fails must not keep the modules after it from being tested; the report reads the results.
    # The run order starts the longest test, ThreeMachinesTest, first.
    logged "$name" "${around[@]}" nice -n "$niceness" "${command[@]}" "-DforkCount=$forks" -Dsurefire.runOrder=reversealphabetical \
        -Dmaven.test.failure.ignore=true || return
    # Maven also ignores a crashed JVM, and no test report shows the crash, so search the log for it.
    ! grep -qE 'SurefireBooterForkException|There was an error in the forked process' "$logs/$name.log"
}

# Builds the package once, and lets the system tests run its programs, because those are what ships, and start from their AOT caches.
# $1 is empty, or a digest of its sources, with which the package of an earlier run is used again.
use_package() {
    local out=$logs/package
    if [ -z "$1" ] || ! grep -qsxF "$1" "$out/sources"; then
        rm -rf "$out/sources" "$out/files"
        logged package nice -n -15 packaging/make --no-tarball ops/cli/target/dist/lib "$out" || return
        dpkg-deb -x "$out"/quorate_*.deb "$out/files" || return
        echo "$1" >"$out/sources"
    fi
    maven_options+=("-Dinterop.package=$(echo "$out"/quorate_*.deb)" -Dinterop.quorate=/usr/lib/quorate/quorate)
    # With a private /dev/shm, the shared memory of killed daemons is freed when the lane ends.
    around=(packaging/mounted "$out/files" sh -ec 'mount -t tmpfs shm /dev/shm; exec "$@"' -)
}

run_lanes() {
    local pools=2
    start unit lane unit -10 1 '' '^(platform|api|daemons|ops)/|^tests/bench$'
    # Each additional JVM would JIT-compile the simulation again. This lane has more work than the next, so it gets a higher priority.
    start core lane core 17 1 '' '^core/'
    start architecture lane architecture 19 1 '' '^tests/architecture$'
    # A single test class runs faster without the package, or builds the package itself.
    if [ -n "${selected[tests/system]:-}" ] && [ "$mode" != test ] && command -v dpkg-deb >/dev/null; then
        use_package '' || failed_steps+=(package)
    fi
    if [ ${#failed_steps[@]} -eq 0 ]; then
        start rings lane rings -10 2 '&!machines&!scripts' '^tests/system$'
        # One pool of machines can keep two CPUs busy. Beside other work of high priority, its daemons miss their timeouts.
        if [ "$(nproc)" -le 2 ]; then
            finish_step rings
            pools=1
        fi
        start machines lane machines -10 "$pools" '&machines' '^tests/system$'
        # The machines often wait, and by now the other lanes leave that time unused.
        start scripts lane scripts 0 1 '&scripts' '^tests/system$'
    fi
    finish_steps
}

lock_tree() {
    mkdir -p "$logs"
    exec 8>"$logs/lock"
    flock -n 8 || die "another ./check is running in this tree"
    if ! flock -n "$logs/shards.lock" true; then
        say "waiting until the shards of a soak that was stopped have ended"
        flock "$logs/shards.lock" true
    fi
}

# Maven would keep deleted resources, and the jars of an earlier version. The tests would then see another product than a new clone has.
remove_outdated_output() {
    local copy
    rm -rf ops/cli/target/dist
    find {core,platform,api,daemons,ops}/*/target/classes -type f ! -name '*.class' 2>/dev/null | while read -r copy; do
        [ -e "${copy/target\/classes/src/main/resources}" ] || rm -f "$copy" "${copy%%/classes/*}"/*.jar
    done
}

# Builds the selected modules, and then runs their tests with the function $1.
build_and() {
    rm -rf "$logs"/*.log ./*/*/target/surefire-reports
    remove_outdated_output
    [ ${#selected[@]} -gt 0 ] || return 0
    provide_packages 8>&-
    say "building; the logs go to ${logs#"$root"/}"
    {
        start images provide_images
        start build logged build mvn "${maven_options[@]}" -T 1C -pl "$(joined "${!selected[@]}")" -am verify -DskipTests
        finish_steps
        [ ${#failed_steps[@]} -gt 0 ] || "$1"
    } 8>&-
}
