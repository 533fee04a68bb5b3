import test from 'ava'
import { done, login, newPassword, onBench, refused, registerKey, REQUIRED } from './quorum-setup.ts'

test.serial(
  'a key with a quorum of two signs, wraps and is unshared only with both approvals',
  onBench(async (t, bench) => {
    const { instance, people, prompt } = bench
    await login(prompt, 'admin')
    await prompt.run('user create --username user2 --role crypto-user', ...newPassword('password1'))
    await prompt.run('logout')
    for (const name of ['user2', 'user1']) {
      if (name === 'user1') await prompt.run('logout')
      await login(prompt, name, 'crypto-user')
      await registerKey(t, bench, name, 'crypto-user')
    }

    const pair = 'key generate-asymmetric-pair ec --curve secp256r1 --public-label open --private-label treasury'
    const approvers = '--manage-private-key-quorum-value 2 --use-private-key-quorum-value 2'
    const attributes = '--public-attributes verify=true --private-attributes sign=true'
    t.deepEqual(await prompt.run(`${pair} ${approvers} ${attributes}`), refused('Invalid quorum value provided.'))
    const created = await prompt.run(`${pair} ${approvers} ${attributes} --share-crypto-users user2`)
    t.like(created.data, {
      public_key: { 'key-info': { 'key-quorum-values': { 'manage-key-quorum-value': 0, 'use-key-quorum-value': 0 } } },
      private_key: { 'key-info': { 'key-quorum-values': { 'manage-key-quorum-value': 2, 'use-key-quorum-value': 2 } } },
    })

    const approved = async (service: string, label = 'treasury'): Promise<string> => {
      const token = instance.file(`${service}-${label}.token`)
      const generated = `quorum token-sign generate --service ${service} --filter attr.label=${label} --token ${token}`
      t.is((await prompt.run(generated)).error_code, 0)
      await people.approve(token, 'crypto-user', 'user1', 'user2')
      return token
    }
    const sign = 'crypto sign ecdsa --key-filter attr.label=treasury --hash-function sha256 --data aHNtbGFi'
    t.deepEqual(await prompt.run(sign), refused('Quorum Failed'))
    const approval = `--approval ${await approved('key-usage')}`
    const signed = await prompt.run(`${sign} ${approval}`)
    t.is(signed.error_code, 0)
    t.deepEqual(await prompt.run(`${sign} ${approval}`), REQUIRED, 'a token is good for one signature')
    const { signature } = signed.data as Readonly<{ signature: string }>
    const verify = 'crypto verify ecdsa --key-filter attr.label=open --hash-function sha256 --data aHNtbGFi'
    const verified = await prompt.run(`${verify} --signature ${signature}`)
    t.deepEqual(verified, done({ message: 'Signature verified successfully' }))

    const unshare = 'key unshare --filter attr.label=treasury --username user2 --role crypto-user'
    t.deepEqual(await prompt.run(unshare), refused('Quorum Failed'))
    const shared = '--share-crypto-users user2 --manage-key-quorum-value 2 --use-key-quorum-value 2'
    const wrapping =
      'key generate-symmetric aes --label wrapping --key-length-bytes 32 --attributes wrap=true unwrap=true'
    t.is((await prompt.run(`${wrapping} ${shared}`)).error_code, 0)
    const wrap = 'key wrap aes-gcm --tag-length-bits 128 --payload-filter attr.label=treasury'
    const wrapWith = `${wrap} --wrapping-filter attr.label=wrapping`
    const payload = `--payload-approval ${await approved('key-management')}`
    t.deepEqual(await prompt.run(`${wrapWith} ${payload}`), refused('Quorum Failed'), 'the wrapping key has a say too')
    const byBoth = `${payload} --wrapping-approval ${await approved('key-management', 'wrapping')}`
    const wrapped = await prompt.run(`${wrapWith} ${byBoth}`)
    t.is(wrapped.error_code, 0)
    const { iv, wrapped_key_data: data } = wrapped.data as Readonly<{ iv: string; wrapped_key_data: string }>
    const unwrap = `key unwrap aes-gcm --tag-length-bits 128 --filter attr.label=wrapping --iv ${iv} --data ${data}`
    const unwrapAs = `${unwrap} --key-type-class ec-private --label again ${shared}`
    t.deepEqual(await prompt.run(unwrapAs), refused('Quorum Failed'))
    const again = await prompt.run(`${unwrapAs} --approval ${await approved('key-management', 'wrapping')}`)
    t.like(again.data, {
      key: { 'key-info': { 'key-quorum-values': { 'manage-key-quorum-value': 2, 'use-key-quorum-value': 2 } } },
    })
    const unshared = await prompt.run(`${unshare} --approval ${await approved('key-management')}`)
    t.deepEqual(unshared, done({ message: 'Key unshared successfully' }))
  }),
)
