import { copyFile, mkdtemp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { startInstance } from '../support/instance.ts'
import { type InstanceWithAwsCli, withAwsCli } from '../aws-api/with-aws-cli.ts'
import { makeNonFipsCluster } from '../support/non-fips-cluster.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { inTrixie, requireTool, toolOf } from '../support/tools.ts'

type SignResponse = Readonly<{ signature: string }>

/** Verifies the signature in the test's folder with OpenSSL 3.5, the first release with ML-DSA. */
const verifyMlDsa = async (t: ExecutionContext, { folder, file }: InstanceWithAwsCli): Promise<string | undefined> => {
  const root = requireTool(t, 'trixie')
  if (root === undefined) return undefined
  const shared = await mkdtemp(join(folder, 'ml-dsa-'))
  for (const name of ['pub.pem', 'message', 'signature']) await copyFile(file(name), join(shared, name))
  const commandLine = 'openssl pkeyutl -verify -pubin -inkey /mnt/pub.pem -in /mnt/message -sigfile /mnt/signature'
  const [command, args] = inTrixie(root, shared, commandLine.split(' '))
  return (await run(command, args)).text
}

test.serial(
  'outside FIPS mode, openssl verifies Ed25519 and ML-DSA signatures and unwraps an RSA-PKCS key',
  async (t) => {
    const path = requireTool(t, 'openssl')
    const instance = path === undefined ? undefined : withAwsCli(t, await startInstance(t, { args: ['--empty'] }))
    if (path === undefined || instance === undefined) return
    const { file } = instance
    const { openssl, cli } = await makeNonFipsCluster(t, instance)
    await writeFile(file('message'), 'a message')

    const usage = '--public-attributes verify=true --private-attributes sign=true'
    const pair = (name: string, kind: string) =>
      cli(`key generate-asymmetric-pair ${kind} --public-label ${name}-pub --private-label ${name} ${usage}`)
    const signed = async (name: string, method: string): Promise<void> => {
      await cli(`key generate-file --encoding pem --path ${file('pub.pem')} --filter attr.label=${name}-pub`)
      const line = `crypto sign ${method} --key-filter attr.label=${name} --data-path ${file('message')}`
      const { signature } = await cli<SignResponse>(line)
      await writeFile(file('signature'), Buffer.from(signature, 'base64'))
    }
    await pair('edwards', 'ec --curve ed25519')
    await signed('edwards', 'ed25519')
    const verify = 'pkeyutl -verify -pubin -inkey pub.pem -rawin -in message -sigfile signature'
    t.regex((await openssl(verify)).toString(), /Signature Verified Successfully/)

    await pair('lattice', 'ml-dsa --mldsa-algorithm ML-DSA-65')
    await signed('lattice', 'ml-dsa --data-type raw --hash-function shake256')
    const output = await verifyMlDsa(t, instance)
    if (output !== undefined) t.regex(output, /Signature Verified Successfully/)

    await openssl('genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out there.pem')
    await openssl('pkey -in there.pem -pubout -out there-pub.pem')
    const imported = `--path ${file('there-pub.pem')} --label there --key-type-class rsa-public`
    await cli(`key import pem ${imported} --attributes wrap=true`)
    await cli('key generate-symmetric aes --label payload --key-length-bytes 32')
    const filters = '--payload-filter attr.label=payload --wrapping-filter attr.label=there'
    await cli(`key wrap rsa-pkcs ${filters} --path ${file('wrapped')}`)
    t.is((await openssl('pkeyutl -decrypt -inkey there.pem -in wrapped')).length, 32)

    const jar = requireTool(t, 'cloudhsm-jce.jar')
    if (jar === undefined) return
    const settings = join(instance.data, 'etc')
    await copyFile(join(settings, 'cloudhsm-cli.cfg'), join(settings, 'cloudhsm-jce.cfg'))
    const env = { ...process.env, HSMLAB_DATA: instance.data, HSM_USER: 'user1', HSM_PASSWORD: 'password1' }
    const { text } = await run(toolOf(t, 'java'), ['-cp', jar, join(root, 'test/clusters/CloudHsmOutsideFips.java')], {
      env,
    })
    t.deepEqual(text.trim().split('\n'), [
      'DESede: true',
      'RSA: true',
      'Ed25519: true',
      'imported by attributes: true',
      'ML-DSA: X.509 1334',
    ])
  },
)
