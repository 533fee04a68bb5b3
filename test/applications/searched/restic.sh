. "$(dirname "$0")/common.sh"

export RESTIC_REPOSITORY="s3:$AWS_ENDPOINT_URL/backups" RESTIC_PASSWORD=swordfish
RESTIC='restic --no-cache'

setup() { aws s3 mb s3://backups && echo 'Order 1' >order; }
# restic's manual, "Scripting": exit code 10 means that the repository does not exist.
job() {
  $RESTIC cat config || { [ $? = 10 ] && $RESTIC init; }
  $RESTIC backup order
}
has_snapshot() { [ -n "$(aws s3 ls s3://backups/snapshots/)" ]; }
check() { ! has_snapshot || $RESTIC check --no-lock; }

"$@"
