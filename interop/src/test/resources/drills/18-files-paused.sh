# The file system's process was stopped by a signal.
# machine: 3
# finding: QR-FS-001
# runs: soak check

harm() {
    kill -STOP "$(pidof pmxcfs)"
}
