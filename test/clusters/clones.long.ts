import test from 'ava'
import { activeCluster, onBench } from '../support/bench.ts'
import { ADMIN } from '../support/instance.ts'
import { makeClone, onBoth } from './clones-setup.ts'

test.serial(
  'in strict mode, users are replicated from hsm1.medium to hsm2m.medium, and not back',
  onBench(
    async (t, bench) => {
      const [older, newer] = await makeClone(
        { ...bench, aws: bench.answered },
        await activeCluster(bench, 'hsm1.medium', ['us-east-1a', 'us-east-1b']),
      )
      const replicate = async (name: string, from: string, to: string): Promise<string> => {
        const user = `--username ${name} --role crypto-user`
        await bench.cloudhsmCli(ADMIN, ...`user create ${user} --password password2 --cluster-id ${from}`.split(' '))
        const line = `user replicate ${user} --source-cluster-id ${from} --destination-cluster-id ${to}`
        return (await bench.cloudhsmCli(onBoth(ADMIN), ...line.split(' '))).text
      }
      t.regex(await replicate('alice', older, newer), /Successfully replicated user/)
      t.regex(
        await replicate('bob', newer, older),
        /User replicate failed on (\d) of \1 connections[^]*from hsm2m.medium to hsm1.medium/,
      )
    },
    '--allow-hsm1',
    '--strict',
  ),
)
