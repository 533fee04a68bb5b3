/** A command line, the path options that it stands for, and every file that it writes. It runs in an empty folder. */
export type OutputCase = Readonly<{ args: string; options: ReadonlyArray<string>; files: ReadonlyArray<string> }>

/** `../random.yaml` and `../call.cjs` are the test's. `INCIDENTS` stands for the options that leave one incident. */
export const OUTPUT_CASES: ReadonlyArray<OutputCase> = [
  {
    args: 'audit report --out a.html',
    options: ['audit report --out'],
    files: ['a.html', 'a.csv', 'a-uses.csv', 'a-actions.csv', 'a-holders.csv'],
  },
  { args: 'audit report --key k', options: [], files: ['audit-key-k.html', 'audit-key-k.csv'] },
  { args: 'audit key k --bundle b', options: ['audit key --bundle'], files: ['b'] },
  { args: 'audit findings --sarif s', options: ['audit findings --sarif'], files: ['s'] },
  { args: 'audit inventory --cyclonedx c', options: ['audit inventory --cyclonedx'], files: ['c'] },
  { args: 'audit checkpoint --out .', options: ['audit checkpoint --out'], files: ['keys'] },
  { args: 'events --cursor-file c', options: ['events --cursor-file'], files: ['c'] },
  { args: 'save state', options: ['save FILE'], files: ['state'] },
  {
    args: 'chaos run ../random.yaml --fresh --html h --json-report j --junit x',
    options: ['chaos run --html', 'chaos run --json-report', 'chaos run --junit'],
    files: ['h', 'j', 'x', 'mine.expanded.yaml'],
  },
  {
    args: 'chaos run incidents INCIDENTS --report . -- node ../call.cjs',
    options: ['chaos run --report'],
    files: ['incidents.html', 'incidents.json', 'incidents.xml'],
  },
  {
    args: 'chaos explore --empty --only error --report . --junit x -- node ../call.cjs',
    options: ['chaos explore --report', 'chaos explore --junit'],
    files: ['explore.html', 'x'],
  },
  {
    args: 'run --empty --report . -- node ../call.cjs',
    options: ['run --report'],
    files: ['profile.html', 'profile.json'],
  },
  {
    args: 'run --empty --share . -- node -e 0',
    options: ['run --share', 'up --share', 'temporary --share', 'join --share'],
    files: ['libhsmlab_pkcs11.so'],
  },
]

/** The other options and arguments that take a path. Commands only read these files. */
export const INPUTS =
  / --(?:accepted|config|fixtures|foreground|from|iam|input|nats-[\w-]+|region-data|sarif-location|scenario|since|until)$|^audit check FILE$/

/** These folders have a record of hsmlab's files, and tests of their own. */
export const MANAGED_FOLDERS = / --data$|^install-client --prefix$/
