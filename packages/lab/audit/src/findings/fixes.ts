import { awsCommand, shellWord } from '@hsmlab/base'
import type { ClusterFacts } from './facts.ts'
import type { Remediation } from './finding.ts'

/** A shell variable reference. `:?` aborts the command if the variable is unset, so no login with a wrong password is attempted. */
const variable = (name: string): string => `"\${${name}:?}"`

export const NEW_PASSWORD = variable('NEW_PASSWORD')

export type Login = Readonly<{ username: string; role: 'admin' | 'crypto-user'; hasMfa: boolean }>

const loginsOf = ({ hsms }: ClusterFacts, role: Login['role'], username: string): ReadonlyArray<Login> =>
  hsms.flatMap(({ users }) => {
    const user = users.get(username)
    return user?.role === role && !user.isLocked ? [{ username, role, hasMfa: user.hasMfa }] : []
  })

export const loginOf = (cluster: ClusterFacts, role: Login['role'], username: string): Login =>
  loginsOf(cluster, role, username)[0] ?? { username, role, hasMfa: false }

/** The admin who can log in on the most HSMs, preferably an admin without MFA. */
export const anyAdmin = (cluster: ClusterFacts): Login => {
  const rank = (logins: ReadonlyArray<Login>): number => logins.length * 2 + (logins[0]?.hasMfa === false ? 1 : 0)
  const [best] = cluster.admins.map((name) => loginsOf(cluster, 'admin', name)).sort((a, b) => rank(b) - rank(a))
  return best?.[0] ?? { username: 'admin', role: 'admin', hasMfa: false }
}

/** A fix that runs CloudHSM CLI commands as a user. The only user input allowed in `lines` is user names, which need no quoting. */
export const cloudhsmFix = (
  { clusterId, isOnlyOne, hsms }: ClusterFacts,
  { username, role, hasMfa }: Login,
  advice: string,
  lines: ReadonlyArray<string>,
): Remediation => {
  const isAlone = hsms.length < 2 && lines.some((line) => line.startsWith('key '))
  const text = isAlone ? `${advice} First add an HSM: the key availability check asks for two.` : advice
  const cluster = isOnlyOne ? '' : ` --cluster-id ${clusterId}`
  if (!hasMfa) {
    const login = `CLOUDHSM_ROLE=${role} CLOUDHSM_PIN=${username}:${variable('PASSWORD')}`
    return { text, commands: lines.map((line) => `${login} cloudhsm-cli ${line}${cluster}`) }
  }
  // The interactive prompt does not expand variables, but prompts for an omitted password.
  const typed = lines.map((line) => line.replace(/ --(?:change-)?password \S+/, ''))
  const login = `login --username ${username} --role ${role} mfa-token-sign --token ${username}.token`
  return { text, commands: [`cloudhsm-cli interactive${cluster}`], typed: [login, ...typed] }
}

/** Like `cloudhsmFix`, for commands that may need quorum approval. `service` is the service of the quorum token. */
export const approvedFix = (
  cluster: ClusterFacts,
  login: Login,
  text: string,
  lines: ReadonlyArray<string>,
  { service, approvals }: Readonly<{ service: string; approvals: number }>,
): Remediation =>
  approvals < 2
    ? cloudhsmFix(cluster, login, text, lines)
    : cloudhsmFix(
        cluster,
        login,
        `${text} Each command needs a token of the service ${service} with ${approvals} approvals, in approval.json.`,
        lines.map((line) => `${line} --approval approval.json`),
      )

/** An AWS CLI command in a Region, with quoted arguments. */
export const regionCommand = (region: string, ...args: ReadonlyArray<string>): string =>
  awsCommand([...args, '--region', region].map(shellWord).join(' '))

/** Commands that import the file `$KEY_MATERIAL` into a symmetric KMS key. They write three files to the current folder. */
export const importCommands = ({ region, arn }: Readonly<{ region: string; arn: string }>): ReadonlyArray<string> => {
  const onKey = (operation: string, args: string): string =>
    regionCommand(region, 'kms', operation, '--key-id', arn, ...args.split(' '))
  const wrapping = '--wrapping-algorithm RSAES_OAEP_SHA_256 --wrapping-key-spec RSA_2048'
  const oaep = '-pkeyopt rsa_padding_mode:oaep -pkeyopt rsa_oaep_md:sha256'
  const files = '--import-token fileb://import-token.bin --encrypted-key-material fileb://wrapped-material.bin'
  return [
    `parameters=$(${onKey('get-parameters-for-import', `${wrapping} --query [PublicKey,ImportToken] --output text`)})`,
    'echo "$parameters" | cut -f1 | openssl base64 -d -A > wrapping-key.der',
    'echo "$parameters" | cut -f2 | openssl base64 -d -A > import-token.bin',
    `openssl pkeyutl -encrypt -pubin -keyform DER -inkey wrapping-key.der ${oaep} -in ${variable('KEY_MATERIAL')} -out wrapped-material.bin`,
    onKey('import-key-material', `${files} --expiration-model KEY_MATERIAL_DOES_NOT_EXPIRE`),
  ]
}

export const newKeyFix = (why: string): Remediation => ({
  text: `${why} Only replacing the key helps: generate a new one with extractable false, move its data and users to it, and delete this one.`,
  commands: [],
  needsNewKey: true,
})
