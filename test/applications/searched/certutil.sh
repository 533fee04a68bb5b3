. "$(dirname "$0")/common.sh"

setup() {
  new_key one 01 && new_key two 02 && echo $PIN >pin
  certutil -N -d "$OUT" --empty-password && modutil -dbdir "$OUT" -force -add hsm -libfile "$M"
}
job() { exec certutil -F -d "$OUT" -h hsm1 -f pin -k 01; }

"$@"
