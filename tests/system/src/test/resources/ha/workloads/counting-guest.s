# The boot sector of a guest that is almost idle. Four times a second it raises the byte at the start of its disk's second sector, and
# reports it to QEMU's debug console once the disk has acknowledged the write. When the ACPI power button is pressed, it raises the next
# byte and powers off.
        .code16
        .set COUNTER, 0x8000
        .set SHUTDOWNS, COUNTER + 1
        .set DEBUG_CONSOLE, 0xe9
        .set PM_STATUS, 0x600
        .set PM_ENABLE, 0x602
        .set PM_CONTROL, 0x604
        .set POWER_BUTTON, 0x100
        .set POWER_OFF, 0x2000
        .set READ_ONE_SECTOR, 0x201
        .set WRITE_ONE_SECTOR, 0x301

        xor %ax, %ax
        mov %ax, %ds
        mov %ax, %es
        mov $PM_ENABLE, %dx
        mov $POWER_BUTTON, %ax
        out %ax, %dx
        mov $READ_ONE_SECTOR, %si
        call transfer

count:  incb COUNTER
        mov $WRITE_ONE_SECTOR, %si
        call transfer
        mov COUNTER, %al
        out %al, $DEBUG_CONSOLE
        # The timer interrupts 18 times a second.
        mov $4, %cx
        sti
sleep:  hlt
        loop sleep
        mov $PM_STATUS, %dx
        in %dx, %ax
        test $POWER_BUTTON, %ax
        jz count

        incb SHUTDOWNS
        call transfer
        mov $PM_CONTROL, %dx
        mov $POWER_OFF, %ax
        out %ax, %dx
        cli
        hlt

# Repeats the BIOS function in %si on the second sector of the first disk until it succeeds.
transfer:
        mov %si, %ax
        mov $COUNTER, %bx
        mov $2, %cx
        mov $0x80, %dx
        int $0x13
        jc transfer
        ret

        .org 510
        .word 0xaa55
