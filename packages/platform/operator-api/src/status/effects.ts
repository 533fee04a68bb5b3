import type { Capability } from './diagnosis.ts'

type Name = Capability['name']

const LABELS = { no: 'Fails', partly: 'Limited', unknown: 'Effect unknown', yes: 'Not affected' } as const

/** A phrase for two kinds of calls comes before those for each one. */
const PHRASES: ReadonlyArray<readonly [ReadonlyArray<Name>, string]> = [
  [['useHsmKeys', 'createHsmKeys'], 'using and creating HSM keys'],
  [['useHsmKeys'], 'using HSM keys'],
  [['createHsmKeys'], 'creating HSM keys'],
  [['useStoreKeys', 'createStoreKeys'], 'KMS keys in a key store'],
  [['useStoreKeys'], 'using KMS keys in a key store'],
  [['createStoreKeys'], 'creating KMS keys in a key store'],
  [['useStandardKeys'], 'standard KMS keys'],
  [['manageClusters'], 'calls to the CloudHSM, EC2 and RAM APIs'],
]

const phrasesOf = (capabilities: ReadonlyArray<Capability>): ReadonlyArray<string> => {
  const left = new Set(capabilities.map(({ name }) => name))
  return PHRASES.flatMap(([names, phrase]) => {
    if (!names.every((name) => left.has(name))) return []
    for (const name of names) left.delete(name)
    return phrase
  })
}

/** The calls with one verdict. `text` names them, and `details` has further sentences. */
export type Effect = Readonly<{
  verdict: Capability['verdict']
  label: string
  text: string
  details: ReadonlyArray<string>
}>

/** Such a limit, as in "New HSMs cannot start in us-east-1b", says more than the name of its calls. */
const isSelfExplanatory = ({ name, verdict, limit }: Capability): boolean =>
  name === 'manageClusters' && verdict === 'partly' && limit !== undefined

const limitsOf = (capabilities: ReadonlyArray<Capability>): ReadonlyArray<string> => [
  ...new Set(capabilities.flatMap(({ limit }) => limit ?? [])),
]

/** The effects of an outage on programs, the worst first. */
export const effectsOf = (capabilities: ReadonlyArray<Capability>): ReadonlyArray<Effect> =>
  (['no', 'partly', 'unknown', 'yes'] as const).flatMap((verdict) => {
    const own = capabilities.filter((each) => each.verdict === verdict)
    const named = own.filter((each) => !isSelfExplanatory(each))
    const calls = named.length === 0 ? [] : [`${phrasesOf(named).join('; ')}.`]
    const text = [...calls, ...limitsOf(own.filter(isSelfExplanatory))].join(' ')
    const label = LABELS[verdict]
    return own.length === 0 ? [] : { verdict, label, text, details: limitsOf(named) }
  })

/** Describes the `affected` calls of a recorded outage in one line. Only limited calls need their details. */
export const affectedText = (affected: ReadonlyArray<Capability>): string =>
  effectsOf(affected)
    .flatMap(({ verdict, label, text, details }) =>
      verdict === 'yes' ? [] : [`${label}: ${text}`, ...(verdict === 'partly' ? details : [])],
    )
    .join(' ') || 'Calls with keys and clusters are not affected.'
