/*
 * The container of `docker run` is a child of the daemon, so no signal to the command's process group ends or freezes it. The call may also
 * be deep in a user's script. Each command therefore finds a wrapper named `docker` first on its PATH. The wrapper labels the containers
 * that the command runs, and expands the option `--hsmlab`. A second script pauses or removes the containers with that label. Both are shell
 * scripts, because the cleanup hook needs them after this process was killed.
 */
import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { system } from '@hsmlab/adapter-node/local'
import { shellWord } from '@hsmlab/base'
import { overridingVariables } from '@hsmlab/instance'

/** The containers that one command runs. */
export type CommandContainers = Readonly<{
  /** Creates the wrapper, and returns the command's environment. */
  open: () => NodeJS.ProcessEnv
  cleanup: Readonly<{ run: ReadonlyArray<string>; remove: string }>
  label: string
  isUsed: () => boolean
  /** Resolves to false if Docker has failed. */
  control: (action: 'pause' | 'unpause' | 'remove') => Promise<boolean>
  close: () => void
}>

const CONTROL_MILLIS_MAX = 60_000

/**
 * The container gets what a process on the host has: the loopback ports, the data folder with its owner's rights, the module, the standard
 * input, and the variables except those that name other files. Without an init process, the program would ignore signals.
 * `--env` with the name of an unset variable removes the image's value.
 * Docker adds the proxy of its config.json, which the host's variables may not show, so loopback is always added to the exceptions.
 */
const WRAPPER = String.raw`
[ "$1 $2" != 'container run' ] || shift
[ "$1" = run ] || exec "$docker" "$@"
shift
connects=
for argument; do
  shift
  if [ "$argument$connects" = --hsmlab ]; then connects=yes; else set -- "$@" "$argument"; fi
done
if [ -n "$connects" ]; then
  for name in $(env | sed -nE 's/^((AWS|HSMLAB|CLOUDHSM|P11_KIT)_[A-Z0-9_]+|PORT)=.*/\1/p'); do
    case $name in *_FILE | *_FILENAME | AWS_CA_BUNDLE) ;; *) set -- --env "$name" "$@" ;; esac
  done
  for name in $overriding; do set -- --env "$name" "$@"; done
  config=$DOCKER_CONFIG
  [ -n "$config" ] || config=$HOME/.docker
  listed=$(sed -nE 's/.*"noProxy"[[:space:]]*:[[:space:]]*"([^"]*)".*/\1/p' "$config/config.json" 2>/dev/null)
  direct=$(printf %s "$listed,$no_proxy,$NO_PROXY,127.0.0.1,localhost,.localhost" | tr -s ' \n,' ,,, | sed 's/^,//')
  case ,$direct in *,\*,*) direct='*' ;; esac
  set -- --env "NO_PROXY=$direct" --env "no_proxy=$direct" "$@"
  sockets=$(echo "$P11_KIT_SERVER_ADDRESS" | sed -nE 's|^unix:path=(.+)/.*|\1|p')
  [ "$sockets" != "$HSMLAB_DATA" ] || sockets=
  for path in "$HSMLAB_DATA" "$sockets" "$HSMLAB_RUN"; do
    [ ! -e "$path" ] || set -- --volume "$path:$path" "$@"
  done
  [ ! -e "$HSMLAB_PKCS11_MODULE" ] || set -- --volume "$HSMLAB_PKCS11_MODULE:$HSMLAB_PKCS11_MODULE:ro" "$@"
  set -- --rm --init --interactive --no-healthcheck --network host --user "$(id -u):$(id -g)" "$@"
fi
export -p | grep -E '^export DOCKER_(HOST|CONTEXT|CONFIG|CERT_PATH|TLS_VERIFY)=' >> "$folder/used"
rm -f "$folder/$$.cid"
exec "$docker" run --label "$label" --cidfile "$folder/$$.cid" "$@"
`

/** An empty id file means that the client was killed while the daemon created its container, which may therefore still appear. */
const CONTROL = `
[ -e "$folder/used" ] || exit 0
. "$folder/used"
list() { "$docker" ps --quiet --filter "label=$label" "$@"; }
[ "$1" = remove ] || exec "$docker" "$1" $(list)
for file in "$folder"/*.cid; do
  [ -e "$file" ] && [ ! -s "$file" ] || continue
  for try in 1 2 3 4 5 6 7 8 9 10; do
    [ -z "$(list --all --filter status=created)" ] || break
    sleep 0.5
  done
done
for pause in 0 0.1 0.2 0.5 1 2 4 8; do
  sleep $pause
  ids=$(list --all) || continue
  [ -n "$ids" ] || exit 0
  "$docker" rm --force --volumes $ids
done
exit 1
`

const isExecutable = (path: string): boolean =>
  existsSync(path) && statSync(path).isFile() && (statSync(path).mode & 0o111) !== 0

/** `undefined` without Docker, or without a POSIX shell. */
export const commandContainers = (env: NodeJS.ProcessEnv): CommandContainers | undefined => {
  const { PATH = '' } = env
  const docker = PATH.split(delimiter)
    .map((each) => resolve(each, 'docker'))
    .find(isExecutable)
  if (docker === undefined || system.shell !== 'shell') return undefined
  const label = `hsmlab-command-${randomUUID()}`
  const folder = resolve(tmpdir(), label)
  const header = `#!/bin/sh\ndocker=${shellWord(docker)} folder=${shellWord(folder)} label=${label}`
  const control = ['-c', header + CONTROL, 'sh']
  const isUsed = (): boolean => existsSync(join(folder, 'used'))
  return {
    label,
    isUsed,
    cleanup: { run: ['/bin/sh', ...control, 'remove'], remove: folder },
    open: () => {
      mkdirSync(folder, { mode: 0o700 })
      writeFileSync(join(folder, 'docker'), `${header} overriding='${overridingVariables(env).join(' ')}'${WRAPPER}`, {
        mode: 0o700,
      })
      return { ...env, PATH: `${folder}${delimiter}${PATH}` }
    },
    control: async (action) => {
      if (!isUsed()) return true
      // In its own group, the script survives Ctrl-C.
      const script = spawn('/bin/sh', [...control, action], {
        env,
        detached: true,
        stdio: 'ignore',
        timeout: CONTROL_MILLIS_MAX,
      })
      return once(script, 'exit').then(
        ([code]) => code === 0,
        () => false,
      )
    },
    close: () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }),
  }
}
