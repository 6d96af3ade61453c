# shellcheck shell=bash disable=SC2034,SC2154 # check and its parts share their variables
# Sourced by check: runs shards of the long tests side by side, as far as they do not overload each other.
#
# Shards of real processes miss their timeouts on a busy machine. They share a number of slots, and one starts only while the others leave
# CPU time unused. Shards that only compute run beside them at a lower priority, and use that time up. With autogroups, the kernel
# gives each session the same share instead. Raising the share of a shard would starve the daemons of machines, which have their own sessions.

CORES=$(nproc)
# A light shard needs about a third of a core, and its three machines up to 3 GiB of memory.
SLOTS=$(awk -v cores="$CORES" '/^MemTotal:/ { slots = $2 / 3 / 2 ^ 20; print int(slots < 2.5 * cores ? slots : 2.5 * cores) }' /proc/meminfo)
declare -A SLOTS_BY_LOAD=([compute]=0 [light]=1 [heavy]=3 [alone]=$SLOTS)

# A shard is busiest while it sets up. So the next one starts after an interval in which the CPUs were at most this busy.
CALM_SECONDS=15
CALM_PERCENT=55

# Maven and the test's JVM start on one core, which looks calm. After this time, the set-up has begun.
LAUNCH_SECONDS=45

# A shard that takes this long hangs, and is ended as failed.
HUNG_SECONDS=$((2 * SHARD_SECONDS))

# A shard that computes gets only the CPU time that the others leave.
COMPUTE_HUNG_SECONDS=$((3 * HUNG_SECONDS))

# This matches the lines of file_checksums for what goes into the package, apart from the manual.
PACKAGE_SOURCES='  ((core|platform|api|daemons|ops)/[^/]+/(src/main/|pom)|pom|packaging/|JDK$)'

real_queue=()
compute_queue=()
declare -A pid_of=() seed_of=() start_of=()
used_slots=0
computing=0
launched=0
passed_shards=()
failed_shards=()

# Succeeds if the options choose the shard $1, whose index in the table is $2.
is_chosen() {
    case $shard_choice in
    gate) [ "${shard_section[$1]}" = gate ] && ! is_current "$1" ;;
    '') [ -n "$soak_seconds" ] || ! is_current "$1" ;;
    */*) [ $(($2 % ${shard_choice#*/} + 1)) -eq "${shard_choice%/*}" ] ;;
    *) [[ $1 == @(${shard_choice//,/|}) ]] ;;
    esac
}

# Prints the chosen shards: those that failed, then those without a pass, and then those that passed longest ago.
chosen_shards() {
    local index name
    for index in "${!shards[@]}"; do
        name=${shards[index]}
        is_chosen "$name" "$index" || continue
        case ${last_result[$name]:-} in
        failed) echo "1 $name" ;;
        passed) echo "3${last_end[$name]} $name" ;;
        *) echo "2 $name" ;;
        esac
    done | LC_ALL=C sort -s -k 1,1 | cut -d ' ' -f 2
}

select_shards() {
    local name source pattern patterns=()
    [[ $shard_choice == @(gate|*/*) ]] || IFS=, read -ra patterns <<<"$shard_choice"
    for pattern in "${patterns[@]}"; do
        printf '%s\n' "${shards[@]}" | grep -qx -- "${pattern//\*/.*}" || die "'$pattern' chooses no shard; ./check --soak --status lists them" 64
    done
    for name in $(chosen_shards); do
        if [ "${shard_module[$name]}" = tests/system ] && ! is_privileged; then
            left_out=("the shards of the system tests, because they need root")
            continue
        elif [ "${shard_load[$name]}" = compute ]; then
            compute_queue+=("$name")
        else
            real_queue+=("$name")
        fi
        for source in ${shard_sources[$name]}; do
            select_class "$source"
        done
    done
}

start_shard() {
    local name=$1 seed=$((RANDOM * 32768 + RANDOM)) niceness=1 limit=$COMPUTE_HUNG_SECONDS wrapper=() variants patterns options command
    [ "${last_result[$name]:-}" != failed ] || seed=${last_seed[$name]}
    [ "${shard_module[$name]}" != tests/system ] || wrapper=("${around[@]}")
    if [ "${shard_load[$name]}" = compute ]; then
        computing=$((computing + 1))
    else
        niceness=-5 limit=$HUNG_SECONDS
        used_slots=$((used_slots + SLOTS_BY_LOAD[${shard_load[$name]}]))
        launched=$((SECONDS + LAUNCH_SECONDS))
        begin_interval
    fi
    mapfile -t variants <<<"${shard_variants[$name]}"
    read -ra options <<<"${variants[seed % ${#variants[@]}]}"
    patterns=${options[0]} options=("${options[@]:1}")
    if [ "${shard_module[$name]}" != tests/system ]; then
        # These tests compute for minutes, so the optimizing compiler pays in every module.
        # shellcheck disable=SC2016 # Maven expands this
        options+=('-Dsurefire.compiler=${surefire.optimizing}')
    elif with_used_sources <<<"${shard_sources[$name]}" | runs_only_daemons; then
        options+=(-Dinterop.onlyDaemons=true)
    fi
    set_test_command "$name" "${shard_module[$name]}" "$patterns" soak
    rm -f "$logs/soak/$name.log"
    say "$name: started with the seed $seed"
    # However this script ends, timeout gets a signal, and passes it on to the shard's processes. Only timeout keeps the lock,
    # because a daemon that a test leaks would never release it.
    setpriv --pdeathsig TERM setsid timeout --verbose --kill-after 30 $limit sh -c 'exec "$@" 9>&-' - "${wrapper[@]}" nice -n $niceness \
        env --default-signal=INT "${command[@]}" "${options[@]}" "-Dquorate.from=$seed" "-Dinterop.seed=$seed" \
        "-Dsurefire.reportNameSuffix=$name" </dev/null >"$logs/soak/$name.log" 2>&1 &
    pid_of[$name]=$! seed_of[$name]=$seed start_of[$name]=$SECONDS
}

has_failed_test() {
    grep -qsE '<<< (FAILURE|ERROR)!' "$logs/soak/$1.log"
}

finish_shard() {
    local name=$1 log=$logs/soak/$1.log seconds=$((SECONDS - start_of[$1])) result=passed run skipped
    # The user's settings can tell Maven to ignore failures.
    wait "${pid_of[$name]}" && ! has_failed_test "$name" || result=failed
    unset "pid_of[$name]"
    used_slots=$((used_slots - SLOTS_BY_LOAD[${shard_load[$name]}]))
    [ "${shard_load[$name]}" != compute ] || computing=$((computing - 1))
    read -r run skipped <<<"$(awk '/^\[[A-Z]+\] Tests run: .*Skipped: [0-9]+$/ { run += $4; skipped += $10 } END { print run + 0, skipped + 0 }' "$log")"
    # A test that skips itself has shown nothing. If a whole class does, surefire may count none of its tests.
    if [ $result = passed ] && { [ "$run" -eq 0 ] || [ "$skipped" -gt 0 ] || grep -q 'Tests run: 0, .* -- in ' "$log"; }; then
        result=skipped
    fi
    record "$name" $result "${seed_of[$name]}" $seconds
    if [ $result = passed ]; then
        passed_shards+=("$name")
        say "$name: passed, $run tests in $seconds s"
    else
        failed_shards+=("$name")
        say "$name: $result after $seconds s; the log is ${log#"$root"/}"
        grep -m 10 -E '^\[ERROR\]   |^timeout: |skipped: ' "$log" | cut -c 1-400
    fi
}

watch_shard() {
    if ! kill -0 "${pid_of[$1]}" 2>/dev/null; then
        finish_shard "$1"
    elif [ "${last_result[$1]:-}" != failed ] && has_failed_test "$1"; then
        # The soak may be stopped before the shard's other classes have ended, and the seed must not get lost.
        record "$1" failed "${seed_of[$1]}" $((SECONDS - start_of[$1]))
    fi
}

# Prints the ticks that the CPUs have spent on anything but work of a low priority, and all their ticks.
cpu_ticks() {
    local user nice system idle iowait irq softirq steal
    read -r _ user nice system idle iowait irq softirq steal _ </proc/stat
    echo $((user + system + irq + softirq + steal)) $((user + nice + system + idle + iowait + irq + softirq + steal))
}

begin_interval() {
    interval_start=$SECONDS
    read -r interval_busy interval_all <<<"$(cpu_ticks)"
}

has_room_for() {
    local busy all
    [ "${shard_load[$1]}" != alone ] || [ $computing -eq 0 ] || return 1
    [ $used_slots -gt 0 ] || return 0
    [ $((SECONDS - interval_start)) -ge $CALM_SECONDS ] || return 1
    read -r busy all <<<"$(cpu_ticks)"
    busy=$((busy - interval_busy)) all=$((all - interval_all))
    begin_interval
    [ $SECONDS -ge $launched ] || return 1
    [ $((used_slots + SLOTS_BY_LOAD[${shard_load[$1]}])) -le "$SLOTS" ] && [ $((100 * busy)) -le $((CALM_PERCENT * all)) ]
}

# Sets next to an index of real_queue. While its first shard lacks slots, a light one may go ahead if the light ones still leave it enough.
choose_next() {
    local name index spare=$((SLOTS - SLOTS_BY_LOAD[${shard_load[${real_queue[0]}]}]))
    next=0
    [ $used_slots -gt 0 ] && [ $used_slots -gt $spare ] || return 0
    for name in "${!pid_of[@]}"; do
        [ "${shard_load[$name]}" != light ] || spare=$((spare - 1))
    done
    for index in "${!real_queue[@]}"; do
        if [ $spare -gt 0 ] && [ "${shard_load[${real_queue[index]}]}" = light ]; then
            next=$index
            return
        fi
    done
}

# Succeeds if a shard runs alone, or is the next to start. With autogroups, even a shard that only computes would distort its times.
is_machine_reserved() {
    local name
    for name in "${!pid_of[@]}" "${real_queue[@]:0:1}"; do
        [ "${shard_load[$name]}" != alone ] || return 0
    done
    return 1
}

start_what_fits() {
    local next compute_limit=$CORES
    if [ ${#real_queue[@]} -gt 0 ] && choose_next && has_room_for "${real_queue[next]}"; then
        start_shard "${real_queue[next]}"
        real_queue=("${real_queue[@]:0:next}" "${real_queue[@]:next+1}")
    fi
    [ $used_slots -eq 0 ] || compute_limit=$((CORES / 2))
    if [ ${#compute_queue[@]} -gt 0 ] && [ $computing -lt "$compute_limit" ] && ! is_machine_reserved; then
        start_shard "${compute_queue[0]}"
        compute_queue=("${compute_queue[@]:1}")
    fi
}

# Runs the class $1, which sets up disks from which HA tests boot, if a selected test uses $2. It does so once for each package.
make_shared_disks() {
    local command stamp=$logs/package/files/$1-is-done
    [ ! -e "$stamp" ] && tests_use "$2" || return 0
    set_test_command disks tests/system "org/quorate/system/$1" machines
    logged disks "${around[@]}" "${command[@]}" && : >"$stamp"
}

package_digest() {
    grep -E "$PACKAGE_SOURCES" | digest
}

# A soak that is resumed keeps its package, and with that the disks of the machines that were set up from it.
provide_package() {
    local sources
    sources=$(package_digest <<<"$checksums")
    if ! use_package "$sources"; then
        failed_steps+=(package)
    elif [ "$(file_checksums | package_digest)" != "$sources" ]; then
        rm "$logs/package/sources"
        die "the sources have changed while the package was built; start the soak again"
    else
        make_shared_disks SharedDisksSetUp 'class.HaMachinesTestBase' &&
            make_shared_disks SharedServiceDisksSetUp 'MachinePool\.serviceImage' &&
            make_shared_disks SharedWorkloadDisksSetUp 'MachinePool\.workloadImage' || failed_steps+=(disks)
    fi
    [ ${#failed_steps[@]} -eq 0 ]
}

java_digest() {
    grep -E '/src/|pom\.xml$' | digest
}

run_shards() {
    local name began
    [ "$(file_checksums | java_digest)" = "$(java_digest <<<"$checksums")" ] ||
        die "the sources have changed during the build; start the soak again"
    mkdir -p "$logs/soak"
    [ -z "${selected[tests/system]:-}" ] || provide_package || return
    say "$((${#real_queue[@]} + ${#compute_queue[@]})) of ${#shards[@]} shards are to run"
    began=$SECONDS
    # The timeout of each shard inherits this lock, for which lock_tree waits.
    exec 9>"$logs/shards.lock"
    flock 9
    while
        if [ -z "$soak_seconds" ] || [ $((SECONDS - began)) -le "$soak_seconds" ]; then
            start_what_fits
        fi
        [ ${#pid_of[@]} -gt 0 ]
    do
        sleep 1
        for name in "${!pid_of[@]}"; do
            watch_shard "$name"
        done
    done
}

# Prints a summary line. It fails unless every shard that was started has passed, and every failure has a shard.
report_shards() {
    local name current=0 last="${#passed_shards[@]} shards passed in $((SECONDS / 60)) min $((SECONDS % 60)) s"
    show_failures ''
    show_former_failures
    for name in "${shards[@]}"; do
        ! is_current "$name" || current=$((current + 1))
    done
    [ ${#failed_shards[@]} -eq 0 ] || last+="; not passed: ${failed_shards[*]}"
    [ ${#left_out[@]} -eq 0 ] || last+="; not run: ${left_out[*]}"
    echo "$last; $current of ${#shards[@]} have a current pass"
    [ -z "$(failed_former_shards)" ] || return 1
    [ $((${#failed_shards[@]} + ${#failed_steps[@]})) -eq 0 ] && { [ ${#passed_shards[@]} -gt 0 ] || [ ${#left_out[@]} -eq 0 ]; }
}
