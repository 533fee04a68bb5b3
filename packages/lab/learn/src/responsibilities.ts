import { groupedCountText } from '@hsmlab/base'
import type { History } from '@hsmlab/audit/replay'
import type { InstanceStatus } from '@hsmlab/operator-api'

/** A piece of text in a cell. `by` is set if the text names a responsibility of the customer or of AWS. */
export type CellText = Readonly<{ text: string; by?: 'you' | 'aws' }>
export type Cell = ReadonlyArray<CellText>

/** One operational duty. `figure` is its current status in the running instance. */
export type Responsibility = Readonly<{ title: string; figure: string; cloudHsm: Cell; keyStore: Cell; kms: Cell }>

export type Figures = Readonly<{
  status: InstanceStatus
  history: History
  /** Numbers of backups that were taken, and of records in the audit log. */
  backups: number
  auditRecords: number
}>

/** The three services that are compared, and how each is accessed. */
export const SERVICES = [
  { name: 'CloudHSM', about: 'your program calls the HSM' },
  { name: 'KMS key store in CloudHSM', about: 'your program calls KMS, KMS your HSM' },
  { name: 'KMS', about: 'your program calls KMS' },
] as const

const you = (text = 'You'): CellText => ({ text, by: 'you' })
const aws = (text = 'AWS'): CellText => ({ text, by: 'aws' })
const word = (text: string): CellText => ({ text })
const TO = word('→')

const listed = (texts: Iterable<string>): string => [...new Set(texts)].join(', ')

const KMS_USER = 'kmsuser'

/** The table of responsibilities, with figures from the running instance. */
export const responsibilities = ({
  status,
  history,
  backups,
  auditRecords,
}: Figures): ReadonlyArray<Responsibility> => {
  const { clusters } = status
  const hsms = clusters.flatMap((cluster) => cluster.hsms)
  const zones = new Set(clusters.flatMap((cluster) => cluster.availabilityZones))
  const dark = new Set(hsms.filter(({ chaos }) => chaos === 'az-killed').map((hsm) => hsm.availabilityZone))
  const occupied = new Set(hsms.map((hsm) => hsm.availabilityZone))
  const users = history.hsms.flatMap((hsm) => hsm.users)
  const people = listed(users.filter(({ role }) => role !== 'appliance-user').map(({ username }) => username))
  const admins = new Set(users.filter(({ role }) => role === 'admin').map(({ username }) => username))
  const keys = new Map(history.hsms.flatMap((hsm) => hsm.keys.map((key) => [key.handle, key] as const)))
  const ofKms = [...keys.values()].filter(({ owner }) => owner === KMS_USER).length
  const wrappable = [...keys.values()].filter(({ isExtractable }) => isExtractable).length
  const programs = (status.programs ?? [])
    .filter(({ username }) => username !== undefined)
    .reduce((sum, program) => sum + program.count, 0)
  const yours = you(`your ${groupedCountText(hsms.length, 'HSM')}`)
  const same = (title: string, figure: string, own: Cell, kms: Cell): Responsibility => ({
    title,
    figure,
    cloudHsm: own,
    keyStore: own,
    kms,
  })
  return [
    {
      title: 'The path of a call',
      figure: `${groupedCountText(programs, 'program')} logged in now`,
      cloudHsm: [you('your program'), TO, yours],
      keyStore: [you('your program'), TO, aws(`KMS, as ${KMS_USER}`), TO, yours],
      kms: [you('your program'), TO, aws('KMS'), TO, aws("AWS's HSMs")],
    },
    {
      title: 'Choose it when',
      figure: `${groupedCountText(history.kms?.keyStores.length ?? 0, 'key store')}, ${groupedCountText(history.kms?.keys.length ?? 0, 'KMS key')}`,
      cloudHsm: [word('programs want PKCS#11, JCE or OpenSSL')],
      keyStore: [word('S3, EBS or RDS use keys in your HSMs')],
      kms: [word('you want no machines')],
    },
    same(
      'Buildings, power, network',
      `${groupedCountText(zones.size, 'zone')}, ${zones.size - dark.size} with power`,
      [aws()],
      [aws()],
    ),
    same(
      'HSM hardware and firmware',
      listed(clusters.map(({ hsmType, mode }) => `${hsmType}, ${mode}`)) || 'no HSM yet',
      [aws()],
      [aws()],
    ),
    same(
      'How many HSMs, and where',
      `${groupedCountText(hsms.length, 'HSM')} in ${groupedCountText(occupied.size, 'zone')}${hsms.length === 1 ? '; one fault stops you' : ''}`,
      [you()],
      [aws()],
    ),
    same(
      'Trust in the cluster',
      listed(clusters.map(({ clusterId, state }) => `${clusterId} is ${state}`)) || 'no cluster yet',
      [you(), word('your CA signs its certificate')],
      [aws()],
    ),
    {
      title: 'Who may use a key',
      figure: people || 'no users yet',
      cloudHsm: [you(), word('HSM users')],
      keyStore: [you(), word('IAM, key policy')],
      kms: [you(), word('IAM, key policy')],
    },
    {
      title: 'Creating and deleting keys',
      figure: `${groupedCountText(keys.size, 'key')} in HSMs, ${ofKms} of them by KMS`,
      cloudHsm: [you()],
      keyStore: [you(), word('through KMS')],
      kms: [you(), word('through KMS')],
    },
    {
      title: 'Who could read a key',
      figure: `${groupedCountText(wrappable, 'key')} may leave the HSMs, wrapped`,
      cloudHsm: [you(), word('wrapped, if you allowed it')],
      keyStore: [word('nobody')],
      kms: [word('nobody')],
    },
    same(
      'Backups',
      `${groupedCountText(backups, 'backup')} taken`,
      [aws(), word('takes them'), you(), word('restore them')],
      [aws()],
    ),
    {
      title: 'Audit log',
      figure: groupedCountText(auditRecords, 'record'),
      cloudHsm: [aws(), word('delivers'), you(), word('read')],
      keyStore: [aws(), word('delivers, with CloudTrail'), you(), word('read')],
      kms: [aws(), word('CloudTrail'), you(), word('read')],
    },
    same(
      'A lost admin password',
      `${groupedCountText(admins.size, 'admin')}${admins.size === 1 ? '; have two' : ''}`,
      [you(), word('keep a second admin, as AWS cannot reset it')],
      [word('there is none')],
    ),
  ]
}
