import { X509Certificate } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import test from 'ava'
import {
  activeCluster,
  activeHsms,
  createCluster,
  createHsm,
  initializeArguments,
  makeCa,
  onBench,
  RSA,
  signCsr,
  writeCertificates,
} from '../support/bench.ts'
import { ownAddress, programsWith, remotePrograms } from '../support/network.ts'
import { until } from '../support/until.ts'
import { dataOf, startInstance, USER1 } from '../support/instance.ts'

const KEY = ['--id', '01']

test.serial(
  'clusters of two hsmlab instances appear as two slots, each with its own CA and error message',
  async (t) => {
    const [address, otherAddress] = [ownAddress(), ownAddress()]
    const instance = await startInstance(t, { permanent: true, args: ['--listen', address] })
    const other = await startInstance(t, { permanent: true, args: ['--listen', otherAddress] })
    const programs = await remotePrograms(t, other, address)
    if (programs === undefined) return
    const refused = await programs.tool('--list-slots')
    t.not(refused.status, 0)
    t.regex(refused.text, /port 2223: its certificate is refused: unable to get local issuer certificate/)

    const idOf = ({ ready }: typeof instance): string => ready.clusters[0]?.clusterId ?? ''
    const { home, tool, asUser } = programs
    const cluster = (one: typeof instance, hostname: string, ca: string) => ({
      cluster: { cluster_id: idOf(one), hsm_ca_file: ca, servers: [{ hostname }] },
    })
    // Windows exports certificates in DER, and its editors save them in UTF-16.
    const [firstCa, secondCa] = [home.file('first.cer'), home.file('second.crt')]
    await writeFile(firstCa, new X509Certificate(await readFile(`${instance.data}/customerCA.crt`)).raw)
    await writeFile(secondCa, `\u{feff}${await readFile(`${other.data}/customerCA.crt`, 'utf8')}`, 'utf16le')
    const first = cluster(instance, address, firstCa)
    const second = cluster(other, otherAddress, secondCa)
    // Windows PowerShell writes such files.
    const save = async (clusters: ReadonlyArray<object>): Promise<void> => {
      const text = `\u{feff}${JSON.stringify({ clusters }, undefined, 2).replaceAll('\n', '\r\n')}`
      for (const program of ['pkcs11', 'cli']) {
        await writeFile(home.file(`data/etc/cloudhsm-${program}.cfg`), text, 'utf16le')
      }
    }
    await save([first, second])
    const listed = await tool('--list-slots')
    t.deepEqual(
      listed.text.match(/token label +: hsm\d/g)?.map((line) => line.slice(-4)),
      ['hsm1', 'hsm2'],
      listed.text,
    )
    await asUser(
      '--slot-index',
      '1',
      '--keypairgen',
      '--private',
      '--key-type',
      'EC:prime256v1',
      ...KEY,
      '--label',
      'second',
    )
    t.regex((await asUser('--slot-index', '1', '--list-objects')).text, /second/)
    t.notRegex((await asUser('--slot-index', '0', '--list-objects')).text, /second/)
    t.regex((await asUser('--slot', '0x2000000000000002', '--list-objects')).text, /second/)
    t.notRegex((await asUser('--slot', '0x2000000000000001', '--list-objects')).text, /second/)
    t.like(dataOf(await home.cloudhsmCli(USER1, 'key', 'list', '--cluster-id', idOf(other))), { total_key_count: 2 })
    t.like(dataOf(await home.cloudhsmCli(USER1, 'key', 'list', '--cluster-id', idOf(instance))), { total_key_count: 0 })
    const unsaid = dataOf<string>(await home.cloudhsmCli(USER1, 'key', 'list'))
    t.is(unsaid, `Several clusters are configured; choose one with --cluster-id: ${idOf(instance)}, ${idOf(other)}`)

    await save([first, cluster(other, otherAddress, firstCa)])
    const untrusted = await tool('--list-slots')
    t.regex(untrusted.text, new RegExp(`${idOf(other)} at ${otherAddress} port 2223: its certificate is refused`))
    t.regex(untrusted.text, /hsm1/)

    await save([first, second])
    await instance.stop()
    const left = await tool('--list-slots')
    t.regex(left.text, new RegExp(`${idOf(instance)} at ${address} port 2223: Connection refused`))
    t.regex(left.text, /hsm2/)
    await asUser('--slot', '0x2000000000000002', '--list-objects')
  },
)

const ofBoth = ownAddress()

test.serial(
  'with several clusters, a program gets the cluster named in its settings',
  onBench(
    async (t, bench) => {
      const { answered, describe, file, openssl } = bench
      const first = await activeCluster(bench, 'hsm2m.medium', ['us-east-1a'])
      const second = await createCluster(bench)
      await createHsm(bench, second, 'us-east-1b')
      const provisioned = await until(
        () => describe(second),
        (cluster) => activeHsms(cluster) === 1,
      )
      await writeCertificates(bench, provisioned)
      await makeCa(bench, 'otherCA', RSA)
      await signCsr(bench, 'cluster.csr', 'otherCA', 'other.crt')
      await answered(...initializeArguments(second, 'other.crt', 'otherCA.crt'))
      await until(
        () => describe(second),
        ({ State }) => State === 'INITIALIZED',
      )

      const shake = ['s_client', '-connect', `${ofBoth}:2223`, '-allow_proxy_certs', '-verify_return_error']
      await t.notThrowsAsync(openssl(...shake, '-CAfile', 'customerCA.crt'))
      await t.notThrowsAsync(openssl(...shake, '-CAfile', 'customerCA.crt', '-servername', first))
      await t.notThrowsAsync(openssl(...shake, '-CAfile', 'otherCA.crt', '-servername', second))
      await t.throwsAsync(openssl(...shake, '-CAfile', 'otherCA.crt', '-servername', first))

      const programs = await programsWith(t, file('otherCA.crt'), ofBoth, '--cluster-id', second)
      const output = (await programs?.tool('--list-slots'))?.text ?? ''
      t.true(output.includes(`Cluster ${second} is not active yet`), output)
    },
    '--listen',
    ofBoth,
  ),
)
