#!/bin/bash
# Boots systemd on a copy of this machine whose changes go to FOLDER/changes, without a network, and ends with it.
#   machine.sh FOLDER
folder=$1
root=$folder/root
mkdir -p "$folder/changes" "$folder/work" "$root"

# systemd wants groups of its own
group=kvorum-test-$$
for hierarchy in systemd unified; do
  mkdir "/sys/fs/cgroup/$hierarchy/$group" || exit 1
done

boot() {
  set -e
  mount -t overlay overlay -o "lowerdir=/,upperdir=$folder/changes,workdir=$folder/work" "$root"
  cd "$root"
  mount -t proc proc proc
  mount --bind proc/sys proc/sys
  mount -o remount,bind,ro proc/sys
  mount -t sysfs -o ro sysfs sys
  mount -t tmpfs tmpfs sys/fs/cgroup
  mkdir sys/fs/cgroup/systemd sys/fs/cgroup/unified
  mount -t cgroup -o none,name=systemd cgroup sys/fs/cgroup/systemd
  mount -t cgroup2 cgroup2 sys/fs/cgroup/unified
  mount -t tmpfs tmpfs run
  mount -t tmpfs tmpfs tmp
  mount -t tmpfs tmpfs dev
  for device in null zero full tty random urandom ptmx; do
    touch dev/$device
    mount --bind /dev/$device dev/$device
  done
  ln -s /proc/self/fd dev/fd
  mkdir dev/pts dev/shm run/before
  ip link set lo up
  pivot_root . run/before
  umount -l /run/before
  touch /run/copy-of-a-machine
  # Otherwise each installation indexes all manual pages, which can take minutes beside other tests.
  rm -f /var/lib/man-db/auto-update
  exec env -i container=test PATH=/usr/sbin:/usr/bin:/sbin:/bin /lib/systemd/systemd --system --unit=sysinit.target --log-target=journal
}
export -f boot
export folder root

(
  for hierarchy in systemd unified; do
    echo "$BASHPID" >"/sys/fs/cgroup/$hierarchy/$group/cgroup.procs"
  done
  exec unshare --mount --net --pid --uts --ipc --cgroup --fork --kill-child bash -c boot
) &
machine=$!
trap 'kill -KILL $machine' TERM
wait $machine
wait $machine
# The last processes take a moment to end
for hierarchy in systemd unified; do
  for attempt in {1..100}; do
    find "/sys/fs/cgroup/$hierarchy/$group" -depth -type d -exec rmdir {} + 2>/dev/null
    [ -d "/sys/fs/cgroup/$hierarchy/$group" ] || break
    sleep 0.1
  done
done
