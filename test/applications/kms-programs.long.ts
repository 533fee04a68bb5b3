import test from 'ava'
import { followRecipe } from './recipe.ts'

const page = 'kms-programs'

const AWS = 'aws --endpoint-url $AWS_ENDPOINT_URL'

/** Steps that show that a command needs the HSMs: it fails without them, and works when they are back. */
const needsHsms = (command: string): string => `
$ for zone in a b c; do hsmlab chaos kill-az us-east-1$zone; done
$ ! ${command}
…KMSInvalidStateException…
$ hsmlab chaos heal
$ ${command}`

test('Vault unseals itself with one HSM, stays sealed with none, and unseals when they are back', (t) =>
  followRecipe(t, { page, heading: 'Vault', applications: ['vault'] }))

test('sops encrypts a file under the key in the HSMs, and cannot decrypt it without them', (t) =>
  followRecipe(t, {
    page,
    heading: 'sops',
    applications: ['sops'],
    tools: ['aws'],
    checks: `
$ ! grep swordfish secrets.yaml
$ sed -n 's/^ *enc: //p' secrets.yaml | base64 -d > data-key
$ ${AWS} kms decrypt --ciphertext-blob fileb://data-key --encryption-context app=shop \\
    --query Plaintext --output text | base64 -d | wc -c
32${needsHsms('sops decrypt secrets.yaml')}
password: swordfish`,
  }))

test('OpenTofu keeps an encrypted state in S3, and cannot read it without the HSMs', (t) =>
  followRecipe(t, {
    page,
    heading: 'OpenTofu',
    applications: ['tofu'],
    tools: ['aws'],
    checks: `
$ ${AWS} s3 cp s3://state/shop.tfstate stored
$ ! grep swordfish stored${needsHsms('tofu output -no-color -raw password')}
swordfish`,
  }))

// restic itself retries a failed read for many minutes, so the AWS CLI reads in its place.
test('restic backs up to a bucket and restores from it, and its data cannot be read without the HSMs', (t) =>
  followRecipe(t, {
    page,
    heading: 'restic',
    applications: ['restic'],
    tools: ['aws'],
    checks: `
$ PACK=$(restic list packs --no-lock | head -n 1)${needsHsms(`${AWS} s3api get-object --bucket backups --key shop/data/\${PACK:0:2}/$PACK pack`)}
$ echo "$PACK  pack" | sha256sum --check
pack: OK`,
  }))

test('cosign signs with a KMS key, OpenSSL verifies the signature, and signing fails once the key is disabled', (t) =>
  followRecipe(t, {
    page,
    heading: 'cosign',
    applications: ['cosign'],
    tools: ['aws', 'openssl'],
    checks: `
$ ${AWS} kms get-public-key --key-id alias/releases --query PublicKey --output text | base64 -d > public.der
$ sed -E 's/.*"signature": *"([^"]+)".*/\\1/' release.json | base64 -d > signature
$ openssl dgst -sha256 -verify public.der -keyform der -signature signature release
Verified OK
$ ${AWS} kms disable-key --key-id $(${AWS} kms describe-key --key-id alias/releases --query KeyMetadata.KeyId --output text)
$ ! cosign sign-blob --key $KEY --use-signing-config=false --tlog-upload=false --bundle again.json release
…DisabledException…`,
  }))
