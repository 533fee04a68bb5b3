/** The keys and users that hsmlab acknowledged and must not lose. Keys are listed by label. */
export type Ledger = Readonly<{
  /** Both halves of a pair have the label. */
  keyMade: (label: string, isPair?: boolean) => void
  keyDeleted: (label: string) => void
  /** The outcome of a call is unknown, so the key may or may not exist. */
  keyUnsure: (label: string) => void
  userMade: (username: string) => void
  userDeleted: (username: string) => void
  userUnsure: (username: string) => void
  /** Records that the cluster was deleted with all its contents. */
  clusterDeleted: () => void
  facts: () => LedgerFacts
}>

export type KeyStatus = 'made' | 'deleted' | 'unsure'
export type LedgerFacts = Readonly<{
  keys: ReadonlyMap<string, KeyStatus>
  users: ReadonlyMap<string, KeyStatus>
  pairs?: ReadonlySet<string>
}>

export const ledger = (): Ledger => {
  const keys = new Map<string, KeyStatus>()
  const users = new Map<string, KeyStatus>()
  const pairs = new Set<string>()
  const into = (map: Map<string, KeyStatus>, state: KeyStatus) => (name: string) => void map.set(name, state)
  return {
    keyMade: (label, isPair = false) => {
      keys.set(label, 'made')
      pairs[isPair ? 'add' : 'delete'](label)
    },
    keyDeleted: into(keys, 'deleted'),
    keyUnsure: into(keys, 'unsure'),
    userMade: into(users, 'made'),
    userDeleted: into(users, 'deleted'),
    userUnsure: into(users, 'unsure'),
    clusterDeleted: () => {
      keys.clear()
      users.clear()
    },
    facts: () => ({ keys, users, pairs }),
  }
}
