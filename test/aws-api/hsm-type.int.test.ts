import test from 'ava'
import { onBench } from '../support/bench.ts'
import { makeKey } from '../support/cluster.ts'
import { USER1 } from '../support/instance.ts'
import { hsm1Cluster } from './hsm-type-setup.ts'

test.serial(
  'an hsm1.medium refuses to change CKA_EXTRACTABLE, and an unknown HSM type is refused',
  onBench(async (t, bench) => {
    const { aws } = bench
    const clusterId = await hsm1Cluster(t, bench)
    await makeKey(t, bench, 'settled')
    const change = [
      'key',
      'set-attribute',
      '--filter',
      'attr.label=settled',
      '--name',
      'extractable',
      '--value',
      'false',
    ]
    const settled = await bench.cloudhsmCli(USER1, ...change)
    t.not(settled.status, 0)
    t.regex(settled.text, /CKA_EXTRACTABLE cannot be changed on an HSM of this type/)
    const other = await aws('modify-cluster', '--cluster-id', clusterId, '--hsm-type', 'hsm9.large')
    t.regex(other.stderr, /\(CloudHsmInvalidRequestException\).*does not exist/)
  }, '--allow-hsm1'),
)
