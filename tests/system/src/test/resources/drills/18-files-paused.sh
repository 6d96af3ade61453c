# The file system's process was stopped by a signal.
# machine: 3
# finding: QR-FS-001
# asked: there, for from another node ssh needs root's password while the keys cannot be read
# recorded: quorate

harm() {
    kill -STOP "$(pidof pmxcfs)"
}
