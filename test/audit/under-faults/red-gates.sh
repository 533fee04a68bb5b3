# Exports a key, and injects the fault in $1 at the HSM that has done so. Prints the exit code of the findings gate before the fault, under
# it, and after it. With $2, it waits for the replacement of that HSM.
set -eu
export CLOUDHSM_ROLE=crypto-user CLOUDHSM_PIN=user1:password1
key() { cloudhsm-cli key "$@" >/dev/null; }
api() { curl -fsS --noproxy '*' -H "Authorization: Bearer $HSMLAB_API_TOKEN" "${HSMLAB_API_URL:?}/v1/$1" ${2:+-d "$2"}; }
gate() { hsmlab audit findings --fail-on high >/dev/null && echo 'gate 0' || echo "gate $?"; }

key generate-symmetric aes --label payroll --key-length-bytes 32
key generate-symmetric aes --label kek --key-length-bytes 32 --attributes wrap=true decrypt=true extractable=false
key wrap aes-no-pad --payload-filter attr.label=payroll --wrapping-filter attr.label=kek
key set-attribute --filter attr.label=payroll --name extractable --value false
pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" --login --pin "$CLOUDHSM_PIN" --generate-random 8 >/dev/null
gate

hsm=$(hsmlab audit key payroll | grep 'wrapped under' | grep -o 'hsm-[a-z0-9]*' | head -n 1)
zone=$(hsmlab status | grep "$hsm" | grep -o 'us-east-1[a-c]' | head -n 1)
api faults "$(echo "$1" | sed "s/HSM/$hsm/; s/ZONE/$zone/")" >/dev/null
gate
hsmlab chaos heal >/dev/null
while [ -n "$2" ] && api status | grep -q "\"hsmId\": *\"$hsm\""; do sleep 0.5; done
gate
