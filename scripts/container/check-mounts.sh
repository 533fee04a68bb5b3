#!/bin/sh
# Runs before a user's entrypoint, which may write the cluster's CA or settings. The tmpfs of compose/client.yml replaces a mounted
# folder, but not a mounted file. The image may have no other program than the shell.
while read -r _ path _ options _; do
  case "$path $options" in /opt/cloudhsm/etc/*' rw'*)
    echo "hsmlab: $path is a writable mount, so this container could overwrite your file." \
      'Leave the mount out in the override file: docs/chaos/containers.md#mounted-files' >&2
    exit 1
  esac
done < /proc/mounts
