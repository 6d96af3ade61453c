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

# Runs the lane $1 with the niceness $2 in $3 JVMs: the selected tests with the tag expression $4, of the modules that match $5.
lane() {
    local name=$1 niceness=$2 forks=$3 lane_tags=$4 module own=() patterns=()
    for module in "${!selected[@]}"; do
        if [[ $module =~ $5 ]]; then
            own+=("$module")
            patterns+=("${selected[$module]}")
        fi
    done
    [ ${#own[@]} -gt 0 ] || return 0
    # A test that fails must not keep the modules after it from being tested; the report reads the results.
    # jar:jar leaves the jars as they are, and only tells Maven where they are.
    # The run order starts the longest test, ThreeMachinesTest, first.
    logged "$name" "${around[@]}" nice -n "$niceness" mvn "${maven_options[@]}" -pl "$(joined "${own[@]}")" -am jar:jar surefire:test \
        "-Dtest=$(joined "${patterns[@]}")" "-Dgroups=($tags)$lane_tags" -DexcludedTestGroups= "-DforkCount=$forks" \
        "-DtempDir=surefire-$name" -Dsurefire.runOrder=reversealphabetical \
        -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.failure.ignore=true || return
    # Maven also ignores a crashed JVM, and no test report shows the crash, so search the log for it.
    ! grep -qE 'SurefireBooterForkException|There was an error in the forked process' "$logs/$name.log"
}

prepare_machine() {
    install_packages >"$logs/packages.log" 2>&1 || return
    if [[ ${selected[tests/system]:-} == *'**'* ]]; then
        # If this fails, the first test that needs the image tries again and says why.
        env --default-signal=INT tests/system/src/main/sh/make-image >"$logs/image.log" 2>&1 &
    fi
}

# Builds the package once, and lets the system tests run its programs, because those are what ships, and start from their AOT caches.
use_package() {
    local out=$logs/package
    logged package nice -n -15 packaging/make --no-tarball ops/cli/target/dist/lib "$out" || return
    rm -rf "$out/files" && dpkg-deb -x "$out"/quorate_*.deb "$out/files" || return
    maven_options+=("-Dinterop.package=$(echo "$out"/quorate_*.deb)" -Dinterop.quorate=/usr/lib/quorate/quorate)
    # With a private /dev/shm, the shared memory of killed daemons is freed when the lane ends.
    around=(packaging/mounted "$out/files" sh -ec 'mount -t tmpfs shm /dev/shm; exec "$@"' -)
}

run_lanes() {
    local core_jvms=1 ring_jvms=2 pools=2
    [ -z "$soak" ] || core_jvms=2 ring_jvms=3
    start unit lane unit -10 1 '' '^(platform|api|daemons|ops)/|^tests/bench$'
    # Each additional JVM would JIT-compile the simulation again. This lane has more work than the next, so it gets a higher priority.
    start core lane core 17 "$core_jvms" '' '^core/'
    start architecture lane architecture 19 1 '' '^tests/architecture$'
    # A single test class runs faster without the package, or builds the package itself.
    if [ -n "${selected[tests/system]:-}" ] && [ "$mode" != test ] && command -v dpkg-deb >/dev/null; then
        use_package || failed_steps+=(package)
    fi
    if [ ${#failed_steps[@]} -eq 0 ]; then
        start rings lane rings -10 "$ring_jvms" '&!machines&!timed' '^tests/system$'
        # One pool of machines can keep two CPUs busy. Beside other work of high priority, its daemons miss their timeouts.
        if [ "$(nproc)" -le 2 ]; then
            finish_step rings
            pools=1
        fi
        start machines lane machines -10 "$pools" '&machines&!failover' '^tests/system$'
    fi
    finish_steps
    # These long tests measure a safety-critical time limit. They run alone, because other tests would distort the measurement.
    if [ "$tags" != '!soak' ] && [[ " ${failed_steps[*]} " != *' package '* ]]; then
        start timed lane timed -10 2 '&timed' '^tests/system$'
        finish_steps
        # These mostly wait for HA's real timeouts, so several run at once. Beside the other lanes, they would starve those of the CPU.
        start failover lane failover -10 5 '&failover&!leases' '^tests/system$'
        finish_steps
        # With a short failover time, services are contained after 6 s without an answer, so fewer of these share the CPUs.
        start leases lane leases -10 3 '&leases' '^tests/system$'
        finish_steps
    fi
}

run_selection() {
    mkdir -p "$logs"
    exec 8>"$logs/lock"
    flock -n 8 || die "another ./check is running in this tree"
    rm -rf "$logs"/*.log ./*/*/target/surefire-reports
    [ ${#selected[@]} -gt 0 ] || return 0
    say "building; the logs go to ${logs#"$root"/}"
    {
        ! is_privileged || start packages prepare_machine
        start build logged build mvn "${maven_options[@]}" -T 1C -pl "$(joined "${!selected[@]}")" -am verify -DskipTests
        finish_steps
        [ ${#failed_steps[@]} -gt 0 ] || run_lanes
    } 8>&-
}
