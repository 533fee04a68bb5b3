/** `unchecked`: it has the right size, and nothing else can be checked. `unreadable`: the system refuses to read it. */
export type FileState = 'sound' | 'unchecked' | 'missing' | 'damaged' | 'unreadable'

/**
 * A file that a log references. `holders` are the resources whose data it contains, such as a bucket and key. Several may share one file.
 */
export type NamedFile<Holder> = Readonly<{
  id: string
  holders: ReadonlyArray<Holder>
  /** Reads and verifies the whole file. */
  check: () => Promise<FileState>
}>

/** The state of a file that cannot be opened or read. */
export const stateAfter = ({ _tag }: Readonly<{ _tag: string }>): FileState => {
  if (_tag === 'StoreMissing') return 'missing'
  return _tag === 'StoreDamaged' ? 'damaged' : 'unreadable'
}

type FileDefect = Exclude<FileState, 'sound' | 'unchecked'>
type DefectiveFile<Holder> = Holder & Readonly<{ file: string; is: FileDefect }>

/** `unchecked`: files of which only the size is known to be right. */
export type FilesChecked<Holder> = Readonly<{
  files: number
  unchecked: number
  flaws: ReadonlyArray<DefectiveFile<Holder>>
}>

/**
 * Reads every file that a log references. The log may grow meanwhile. `onProgress` is called after each file, and returns false to stop.
 */
export const checkFiles = async <Holder>(
  named: ReadonlyArray<NamedFile<Holder>>,
  namedNow: () => Promise<ReadonlyArray<NamedFile<Holder>>>,
  onProgress: (done: number, total: number) => Promise<boolean>,
): Promise<FilesChecked<Holder>> => {
  const defective = new Map<string, FileDefect>()
  let unchecked = 0
  for (const [at, { id, check }] of named.entries()) {
    const state = await check()
    if (state === 'unchecked') unchecked += 1
    else if (state !== 'sound') defective.set(id, state)
    if (!(await onProgress(at + 1, named.length))) break
  }
  // A file whose object was deleted in the meantime is not missing.
  const flaws = (defective.size === 0 ? [] : await namedNow()).flatMap(({ id: file, holders }) => {
    const is = defective.get(file)
    return is === undefined ? [] : holders.map((holder) => ({ ...holder, file, is }))
  })
  return { files: named.length, unchecked, flaws }
}
