/** What a holder needs besides the password. */
export type AccessConditions = Readonly<{
  needsMfa?: true
  /** For an admin: the quorum for managing users. For a crypto user: the key's quorum for signing. Other uses need none. */
  approvals?: number
  /** The user is locked, and only the sessions that were open before the lock still work. */
  needsOpenSession?: true
}>

/** One period in which an HSM user could use a key. Times are microseconds since 1970, on the Region's clock. */
export type Holder = AccessConditions &
  Readonly<{
    user: string
    /** An `admin` could set the password of a holder, and then log in as that holder. */
    why: 'owner' | 'share' | 'admin'
    /** A `clone` is any cluster but the one that created the key. A `backup` has to be restored first. */
    via?: 'clone' | 'backup'
    /** For backups: the cluster that was backed up. */
    clusterId: string
    /** The handle of the key or of its copy. */
    key: string
    fromMicros: number
    /** Exclusive. Missing if the access has not ended. */
    untilMicros?: number
    /** Set if the cluster's other HSMs would have refused. */
    onlyOn?: ReadonlyArray<string>
    backups?: Readonly<{ count: number; firstId: string; lastId: string }>
  }>

/** The holders whose access overlaps a period, oldest first, and those in backups last. The list is complete only if `unknown` is empty. */
export type Access<Entry extends Holder = Holder> = Readonly<{
  holders: ReadonlyArray<Entry>
  /** A sentence for each thing that could not be read or was not recorded. */
  unknown: ReadonlyArray<string>
}>
