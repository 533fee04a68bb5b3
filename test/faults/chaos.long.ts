import { readFile } from 'node:fs/promises'
import test from 'ava'
import { CloudHSMV2Client, DeleteHsmCommand } from '@aws-sdk/client-cloudhsm-v2'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { PIN, startInstance, USER1 } from '../support/instance.ts'
import * as E from 'fp-ts/lib/Either.js'
import { connectProgram } from '@hsmlab/scenario/program'
import { wireSigners } from '../support/signers.ts'

test.serial('repeated signatures succeed while the HSMs are killed and healed one after another', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const signers = await wireSigners(t, instance, 4)
  t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
  for (const { hsmId } of await hsmsOf(instance)) {
    await succeeds(t, instance, 'chaos', 'kill-hsm', hsmId)
    await moreSignatures(signers, 20)
    noneFailed(t, signers, `without ${hsmId}`)
    await succeeds(t, instance, 'chaos', 'heal', hsmId)
    await agreement(instance, 3)
    noneFailed(t, signers, `${hsmId} back`)
  }
  t.log(`longest ${Math.round(Math.max(...signers.map((signer) => signer.longestMillis())))} ms`)
})

const UNAVAILABLE =
  /Key 0x[0-9a-f]{16} does not meet the availability requirements - The key must be available on at least 2 HSMs before being used\./

test.serial(
  'a two-HSM cluster that loses one HSM refuses its keys to new programs until the availability check is disabled',
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    const programs = systemPrograms(t, instance)
    if (programs === undefined) return
    const { ready, file, data } = instance
    const hsms = await hsmsOf(instance)
    const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
    const aws = new CloudHSMV2Client({ endpoint: ready.endpoint, region: 'us-east-1', credentials })
    t.teardown(() => aws.destroy())
    await aws.send(new DeleteHsmCommand({ ClusterId: ready.clusters[0]?.clusterId ?? '', HsmId: hsms[2]?.hsmId ?? '' }))
    await until(
      () => hsmsOf(instance),
      (listed) => listed.length === 2,
    )
    await programs.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--id', '01', '--private', '--usage-sign')
    await programs.asUser('--generate-random', '32', '--output-file', file('digest'))
    const sign = () =>
      programs.tool(
        '--login',
        '--pin',
        PIN,
        '--sign',
        '--mechanism',
        'ECDSA',
        '--id',
        '01',
        '--input-file',
        file('digest'),
        '--output-file',
        file('signature'),
      )
    t.is((await sign()).status, 0)

    // This client caches the key's handle, as servers do.
    const program = await connectProgram(ready.pkcs11Socket)
    t.teardown(program.close)
    const session = await program.openSession()
    await program.login(session, PIN)
    const [key = 0] = await program.find(session, { CKA_ID: Buffer.from('01', 'hex'), CKA_SIGN: true })
    const signHere = () => program.signDigest(session, key, Buffer.alloc(32))
    t.true(E.isRight(await signHere()))

    await succeeds(t, instance, 'chaos', 'kill-hsm', hsms[1]?.hsmId ?? '')
    const refused = await sign()
    t.true(E.isRight(await signHere()))
    t.not(refused.status, 0)
    t.regex(refused.text, /function C_Sign\w* failed/, 'it is found, and its use is refused')
    t.regex(await readFile(`${data}/hsmlab.log`, 'utf8'), UNAVAILABLE)
    const args = ['key', 'generate-symmetric', 'aes', '--label', 'alone', '--key-length-bytes', '32']
    const unmade = await instance.cloudhsmCli(USER1, ...args)
    t.not(unmade.status, 0)
    t.log(unmade.stdout.toString())

    t.is((await instance.configure('configure-pkcs11', '--disable-key-availability-check')).status, 0)
    const signed = await sign()
    t.is(signed.status, 0, signed.text)
    t.not((await instance.cloudhsmCli(USER1, ...args)).status, 0, 'each client has a configuration of its own')
    t.is((await instance.configure('configure-cli', '--disable-key-availability-check')).status, 0)
    await makeKey(t, instance, 'by one HSM')

    await succeeds(t, instance, 'chaos', 'heal')
    await agreement(instance, 2)
    t.is((await instance.configure('configure-pkcs11', '--enable-key-availability-check')).status, 0)
    // The client reconnects to the HSM after a backoff that has grown in the meantime.
    t.is((await until(sign, ({ status }) => status === 0)).status, 0)
  },
)
