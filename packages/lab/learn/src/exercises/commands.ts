import { shellWord } from '@hsmlab/base'
import type { Exercise } from '../progress.ts'

/** The logins of the ready-made cluster. */
export const AS_USER = 'CLOUDHSM_ROLE=crypto-user CLOUDHSM_PIN=user1:password1 cloudhsm-cli'
export const AS_ADMIN = 'CLOUDHSM_ROLE=admin CLOUDHSM_PIN=admin:password1 cloudhsm-cli'

/**
 * The AWS CLI, pointed at hsmlab. The shell rejects the command if the variable is unset, so it cannot reach the learner's real AWS
 * account.
 */
export const AWS = 'aws --endpoint-url ${AWS_ENDPOINT_URL:?}'

/** The commands that point a shell at the instance of a data folder. */
export const enterInstance = (dataDirectory: string): string =>
  `eval "$(hsmlab env --data ${shellWord(dataDirectory)})"`

/** Whether this data folder belongs to the instance that was started for the exercise. */
export const isOwnInstance = ({ name, own }: Exercise, dataDirectory: string): boolean =>
  [own?.folder, `${name}-lab`].includes(dataDirectory.split(/[\\/]/).at(-1))

/** The setup before the first step. `dataDirectory` belongs to the instance that shows the exercise. */
export const preparation = (exercise: Exercise, dataDirectory: string): Readonly<{ text: string; command: string }> => {
  if (exercise.own === undefined || isOwnInstance(exercise, dataDirectory)) {
    // The steps write files, such as customerCA.key, whose names the learner may use too.
    const command = `${enterInstance(dataDirectory)} && cd "$(mktemp -d)"`
    return { text: 'Run this first in the shell for the commands:', command }
  }
  return {
    text: `This exercise needs a cluster of its own. This command starts one in the folder ${exercise.own.folder}, and prints the address of its console:`,
    command: `hsmlab learn ${exercise.name}`,
  }
}

/** `name` is the tag that identifies the exercise's cluster. */
export const createCluster = (hsmType: string, name?: string): string =>
  `cluster=$(${AWS} cloudhsmv2 create-cluster --hsm-type ${hsmType} \\
${name === undefined ? '' : `  --tag-list Key=Name,Value=${name} \\\n`}  --subnet-ids $(${AWS} ec2 describe-subnets --query 'Subnets[].SubnetId' --output text) \\
  --query Cluster.ClusterId --output text)
show() { ${AWS} cloudhsmv2 describe-clusters --filters clusterIds=$cluster --query "Clusters[0].$1" --output text; }
until [ "$(show State)" = UNINITIALIZED ]; do sleep 1; done`

/** `index` is the number of HSMs that the cluster already has. */
export const createHsm = (zone: string, index: number): string =>
  `${AWS} cloudhsmv2 create-hsm --cluster-id $cluster --availability-zone ${zone}
until [ "$(show 'Hsms[${index}].State')" = ACTIVE ]; do sleep 1; done`

export const INITIALIZE = `show Certificates.ClusterCsr > cluster.csr
openssl req -new -x509 -newkey rsa:2048 -nodes -keyout customerCA.key -out customerCA.crt -days 3652 -subj /CN=CA
openssl x509 -req -days 3652 -in cluster.csr -CA customerCA.crt -CAkey customerCA.key -CAcreateserial -out cluster.crt
${AWS} cloudhsmv2 initialize-cluster --cluster-id $cluster --signed-cert file://cluster.crt --trust-anchor file://customerCA.crt
until [ "$(show State)" = INITIALIZED ]; do sleep 1; done`

export const ACTIVATE = 'cloudhsm-cli cluster activate --password password1'
