#!/usr/bin/env bash
# Boots /guest, without a network, until it switches itself off. The output is that of test.service; the kernel and
# systemd write to /console.log.
set -euo pipefail

rm -f /guest/.dockerenv # systemd would take the machine for a container
echo vm >/guest/etc/hostname
echo '127.0.0.1 localhost vm' >/guest/etc/hosts
chown -R 1000:1000 /guest/home/tester
mkfs.ext4 -q -d /guest /disk 40G
# Emulated programs miss their leases and probes. The kernel is told that the CPU's counter runs at 15 GHz, so its
# clock is three to six times too slow, and every time limit in the machine is that much longer.
slow_clock='tsc_early_khz=15000000 tsc=reliable clocksource=tsc no_timer_check'
# The CPU has no AVX, so this also shows that the image's AOT caches do not need the CPU that made them.
exec qemu-system-x86_64 -accel tcg,thread=multi -cpu Westmere -smp 2 -m 8G -nodefaults -display none -no-reboot \
  -kernel /guest/boot/vmlinuz-* -initrd /guest/boot/initrd.img-* \
  -append "root=/dev/vda rw console=ttyS0 panic=-1 mitigations=off $slow_clock" \
  -drive file=/disk,format=raw,if=virtio,cache=unsafe -device virtio-rng-pci -serial file:/console.log -serial stdio
