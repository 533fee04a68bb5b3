/** `unchecked`: it has the right size, and nothing else can be checked. `unreadable`: the system refuses to read it. */
export type FileState = 'sound' | 'unchecked' | 'missing' | 'damaged' | 'unreadable'

/** A file that a log names. `holders`: what loses bytes with it, such as a bucket and a key; several may share one file. */
export type NamedFile<Holder> = Readonly<{
  id: string
  holders: ReadonlyArray<Holder>
  /** Reads all of it. */
  check: () => Promise<FileState>
}>

/** The state of a file that cannot be opened or read. */
export const stateAfter = ({ _tag }: Readonly<{ _tag: string }>): FileState => {
  if (_tag === 'StoreMissing') return 'missing'
  return _tag === 'StoreDamaged' ? 'damaged' : 'unreadable'
}

type Flaw = Exclude<FileState, 'sound' | 'unchecked'>
type FlawedFile<Holder> = Holder & Readonly<{ file: string; is: Flaw }>

/** `unchecked`: files of which only the size is known to be right. */
export type FilesChecked<Holder> = Readonly<{
  files: number
  unchecked: number
  flaws: ReadonlyArray<FlawedFile<Holder>>
}>

/** Reads every file that a log names. The log may grow meanwhile. `tell` is told of each file, and ends the reading with false. */
export const checkFiles = async <Holder>(
  named: ReadonlyArray<NamedFile<Holder>>,
  namedNow: () => Promise<ReadonlyArray<NamedFile<Holder>>>,
  tell: (done: number, total: number) => Promise<boolean>,
): Promise<FilesChecked<Holder>> => {
  const flawed = new Map<string, Flaw>()
  let unchecked = 0
  for (const [at, { id, check }] of named.entries()) {
    const state = await check()
    if (state === 'unchecked') unchecked += 1
    else if (state !== 'sound') flawed.set(id, state)
    if (!(await tell(at + 1, named.length))) break
  }
  // A file whose object was deleted in the meantime is not missing.
  const flaws = (flawed.size === 0 ? [] : await namedNow()).flatMap(({ id: file, holders }) => {
    const is = flawed.get(file)
    return is === undefined ? [] : holders.map((holder) => ({ ...holder, file, is }))
  })
  return { files: named.length, unchecked, flaws }
}
