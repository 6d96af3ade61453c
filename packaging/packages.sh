# shellcheck shell=sh
# Sourced by ./quorate and ./check, after jdk.sh: installs what they need from the distribution.

# Prints the packages that a build lacks.
missing_build_packages() {
    # shellcheck disable=SC2154 # jdk.sh sets the release
    { jdk_find && [ -x "$JAVA_HOME/bin/javac" ]; } || echo "openjdk-$jdk_required-jdk-headless"
    command -v mvn >/dev/null 2>&1 || echo maven
}

# Installs packages as root, or else through sudo. If it cannot or may not, it prints the command that does, and fails.
#   install_packages yes|ask PACKAGE...
install_packages() (
    consent=$1
    shift
    program=${0##*/}
    # shellcheck disable=SC2154 # the caller sets the root of the source tree
    installer=$root/packaging/apt-install
    echo "$program: these packages are needed and not installed: $*" >&2
    if ! command -v apt-get >/dev/null 2>&1; then
        echo "$program: this machine has no apt; install what your distribution has in place of these Debian packages" >&2
        return 1
    fi
    sudo=
    if [ "$(id -u)" != 0 ]; then
        sudo=sudo
        command -v sudo >/dev/null 2>&1 || consent=no
    fi
    if [ "$consent" = ask ] && [ -t 0 ] && [ -t 2 ]; then
        printf 'Install them with apt%s? [y/N] ' "${sudo:+, through sudo}" >&2
        read -r consent || echo >&2
    fi
    case $consent in
    [yY] | [yY]es)
        echo "$program: installing them; no service is started or enabled" >&2
        ${sudo:+"$sudo"} "$installer" "$@" >&2 && return
        ;;
    esac
    printf "%s: to install them, run this as root:\n  '%s' %s\n" "$program" "$installer" "$*" >&2
    return 1
)
