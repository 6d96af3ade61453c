# Sourced by quorate: builds dist/ from the sources, and leaves archives of loaded classes there, which halve the start of each program.
# Expects $root, $sources, $packaged, $dist, $self, $JAVA_HOME, $daemon_java_options, $cli_java_options and fail.

# Builds if the sources are newer than the last build, or in any case with "force".
build() {
    command -v mvn >/dev/null 2>&1 || fail "Apache Maven (mvn) is needed to build and was not found; install the package maven"
    [ -x "$JAVA_HOME/bin/javac" ] || fail "$JAVA_HOME has no compiler; install a JDK, not only a JRE"
    mkdir -p "$dist"
    # One build at a time: a second caller waits, then finds the work done.
    exec 9>"$dist/.lock"
    if command -v flock >/dev/null 2>&1 && ! flock -n 9; then
        echo "quorate: waiting for a build that runs already" >&2
        flock 9
    fi
    if [ "${1:-}" = force ] || is_stale; then
        echo "quorate: building (log: dist/build.log) …" >&2
        rm -f "$dist/.built" "$dist/.failed"
        # Taken before the build: what changes while it runs is newer.
        : >"$dist/.started"
        {
            (cd "$root" && mvn -B -Dunchecked -Dmaven.test.skip=true -pl ops/cli -am package 2>&1 9>&-) || : >"$dist/.failed"
        } | tee "$dist/build.log" | show_progress
        if [ -e "$dist/.failed" ]; then
            grep -v '^\[INFO\]\|^Progress\|^Download' "$dist/build.log" | tail -n 40 >&2
            fail "the build failed; the whole log is in dist/build.log"
        fi
        rm -rf "$dist/lib"
        mv "$root/ops/cli/target/unchecked/dist/lib" "$dist/lib"
        mv "$dist/.started" "$dist/.built"
        make_archives
        echo "quorate: built" >&2
    fi
    exec 9>&-
}

# Says what Maven, whose output it reads, is doing: in one line of a terminal, else in a line for each module.
show_progress() {
    fetched=0
    while IFS= read -r line; do
        case $line in
        "[INFO] Building Quorate "[a-z]*"["*"]")
            # "Building Quorate cli 0.1.0 [17/17]"
            module=${line#"[INFO] Building Quorate "}
            count=${line##*"["}
            say_progress "${count%]} ${module%% [0-9]*}"
            ;;
        "Downloading from "*)
            # the first build on a machine; most of its time then
            fetched=$((fetched + 1))
            if [ $((fetched % 50)) = 1 ]; then
                say_progress "fetching libraries and tools, $fetched so far"
            fi
            ;;
        esac
    done
    [ ! -t 2 ] || printf '\r\033[K' >&2
}

say_progress() {
    if [ -t 2 ]; then
        printf '\r\033[K  %s' "$1" >&2
    else
        echo "  $1" >&2
    fi
}

# Makes the archives, in the background: they are not needed yet. An archive fits one Java and one place.
make_archives() {
    rm -f "$dist"/*.aot
    printf '%s\n' "$JAVA_HOME $dist" >"$dist/.archives"
    archive_commands cli.aot --socket "$dist/none" >/dev/null 2>&1 9>&- &
    # Apart from the machine: they meet none of its daemons, nor those of another build, and what they mount is seen by nobody. Without the
    # right to be, there are no archives.
    if [ "$(id -u)" = 0 ]; then
        user=
    else
        user=--map-root-user
    fi
    # shellcheck disable=SC2086 # $user may be empty
    nice -n 19 unshare $user --net --mount "$self" train >"$dist/training.log" 2>&1 </dev/null 9>&- &
}

# Records the archive $1 of the commands; the rest are arguments of CommandTraining.
archive_commands() {
    made=$dist/$1
    shift
    # shellcheck disable=SC2086 # several words
    nice -n 19 "$JAVA_HOME/bin/java" -XX:AOTCacheOutput="$made.$$" $cli_java_options -Xmx256m \
        -p "$dist/lib" -m org.quorate.cli/org.quorate.cli.CommandTraining "$@" >/dev/null 2>&1 </dev/null 9>&- || :
    [ ! -e "$made.$$" ] || mv -f "$made.$$" "$made"
}

# Starts node $1 of the ring that trains the daemon's archive; further arguments are options of Java.
training_node() {
    node=$1
    shift
    mkdir -p "$training/$node/state" "$training/$node/ipc"
    {
        echo "totem { "
        echo "    version: 2"
        echo "    cluster_name: training"
        echo "    transport: knet"
        echo "    keyfile: $training/authkey"
        echo "    crypto_cipher: aes256"
        echo "    crypto_hash: sha256"
        echo "    interface { "
        echo "        linknumber: 0"
        echo "        mcastport: 54991"
        echo "    }"
        echo "}"
        echo "system { "
        echo "    sched_rr: no"
        echo "    move_to_root_cgroup: no"
        echo "}"
        echo "quorum { "
        echo "    provider: corosync_votequorum"
        echo "}"
        echo "logging { "
        echo "    to_stderr: no"
        echo "    to_logfile: yes"
        echo "    logfile: $training/$node/log"
        echo "}"
        echo "nodelist { "
        for member in 1 2; do
            echo "    node { "
            echo "        nodeid: $member"
            echo "        name: node$member"
            echo "        ring0_addr: 127.0.54.$member"
            echo "    }"
        done
        echo "}"
    } >"$training/$node/corosync.conf"
    # shellcheck disable=SC2086 # several words
    exec "$JAVA_HOME/bin/java" $daemon_java_options "$@" \
        -p "$dist/lib" -m org.quorate.daemon/org.quorate.daemon.Daemon -f -c "$training/$node/corosync.conf" \
        --local-name "node$node" --pid-file "$training/$node/pid" --state-dir "$training/$node/state" \
        --control-socket "$training/$node/socket" --client-sockets "$training/$node/ipc"
}

# What make_archives runs apart from the machine.
train() {
    ip link set lo up || fail "ip (iproute2) is needed to record the archives"
    training=$dist/training
    # a virtual machine that starts from an archive records none
    rm -rf "$training" "$dist/pmxcfs.aot"
    mkdir -p "$training/files"
    train_files &
    train_daemon
    wait
    rm -rf "$training"
}

# The file system, alone; without its mount where there can be none.
train_files() {
    for mount in --mount=files/mount --no-mount; do
        rm -f "$training/files/pid"
        # by relative names: the option is split into words
        (cd "$training" && QUORATE_PMXCFS_JAVA_OPTIONS=-XX:AOTCacheOutput=pmxcfs.aot exec "$self" pmxcfs -f -l $mount --no-rrd \
            --state-dir files --run-dir files --pid-file files/pid --node-name node1 --node-ip 127.0.54.1) &
        recorded=$!
        waited=0
        while [ ! -e "$training/files/pid" ] && [ $waited -lt 60 ] && kill -0 $recorded 2>/dev/null; do
            sleep 1
            waited=$((waited + 1))
        done
        if [ -e "$training/files/pid" ]; then
            if [ $mount != --no-mount ]; then
                echo x >"$training/files/mount/x" && cat "$training/files/mount/x" "$training/files/mount/.version"
            fi
            kill $recorded
            # for every user, whatever mask the file system works with
            wait $recorded && chmod 644 "$training/pmxcfs.aot" && mv -f "$training/pmxcfs.aot" "$dist/pmxcfs.aot"
            return
        fi
        kill $recorded 2>/dev/null || :
        wait $recorded || :
    done
}

# A node in a small busy ring, from which the archive learns what to compile well. The classes of all nodes of this machine then lie
# in memory once.
train_daemon() {
    head -c 256 /dev/urandom >"$training/authkey"
    # at level 1, for that is where methods go that bin/compiler.json keeps from C2
    training_node 1 -XX:TieredStopAtLevel=1 "-XX:CompilerDirectivesFile=$sources/bin/training-compiler.json" \
        -XX:AOTCacheOutput="$dist/daemon.aot.new" &
    recorded=$!
    training_node 2 -Xshare:auto &
    peer=$!
    timeout 120 "${QUORATE_JDK:-$JAVA_HOME}/bin/java" --enable-native-access=org.quorate.posix -p "$dist/lib" --add-modules org.quorate.daemon \
        "$sources/bin/Training.java" "$training/1/socket" || kill "$recorded"
    if [ -n "$packaged" ]; then
        # with a daemon that answers; the tools apart, for a start loads all classes of its archive
        archive_commands tools.aot --tools --socket "$training/2/socket"
        archive_commands cli.aot --socket "$training/2/socket"
    fi
    wait "$recorded" && mv -f "$dist/daemon.aot.new" "$dist/daemon.aot"
    kill "$peer"
}
