/*
 * A copy of Node alone does not run in every image: small ones lack libstdc++, and old ones have too old a C library. So the copy includes
 * these libraries, and the commands start it through its own loader. They then need only /bin/sh.
 */
import { existsSync } from 'node:fs'
import { machine } from 'node:os'
import { basename } from 'node:path'
import type { NodeRuntime } from '@hsmlab/adapter-node/local'

const FOLDER = 'lib/hsmlab/runtime'

/** The path of the copied Node, relative to the prefix. */
export const RUNTIME_PATH = `${FOLDER}/node`

/** Debian and its derivatives have the notices of the libraries in these files. */
const LIBRARY_NOTICES = {
  'libc.copyright': '/usr/share/doc/libc6/copyright',
  'libstdc++.copyright': '/usr/share/doc/libstdc++6/copyright',
  'LGPL-2.1': '/usr/share/common-licenses/LGPL-2.1',
  'GPL-3': '/usr/share/common-licenses/GPL-3',
}

export type FileCopy = readonly [to: string, from: string, mode?: number]

export const runtimeFiles = ({ executable, licence, loader, libraries }: NodeRuntime): ReadonlyArray<FileCopy> => [
  [RUNTIME_PATH, executable, 0o755],
  ...libraries.concat(loader ?? []).map((path): FileCopy => [`${FOLDER}/${basename(path)}`, path, 0o755]),
  ...Object.entries({ LICENSE: licence, ...LIBRARY_NOTICES })
    .filter(([, path]) => existsSync(path))
    .map(([name, path]): FileCopy => [`doc/node/${name}`, path]),
]

/** The commands source this script, and so does scripts/container/prepare.sh. */
export const PROCESSOR_CHECK_PATH = 'lib/hsmlab/check-processor'

/**
 * glibc reports a library for another processor as a missing file. The script only warns: in an emulated container, the copied Node runs on
 * the host's processor, and Java needs no library.
 */
export const processorCheckText = (): string => {
  const own = machine()
  const platform = `linux/${{ x86_64: 'amd64', aarch64: 'arm64' }[own] ?? own}`
  return `case $(uname -m 2>&- || true) in '' | ${own}) ;; *)
  echo "hsmlab: warning: This system's processor is $(uname -m), but hsmlab's client was built for ${own}." \\
    'Its PKCS#11 and OpenSSL libraries cannot load, which programs may report as "No such file or directory".' \\
    'Build your image for ${platform}: docs/chaos/containers.md#limits' >&2
esac
`
}

/** A shell script for `bin`, which runs `script` of the prefix. The variables that it removes are meant for the image's own programs. */
export const launcherText = ({ loader }: NodeRuntime, script: string): string => {
  const load = loader === undefined ? '' : `"$runtime/${basename(loader)}" --library-path "$runtime" `
  return `#!/bin/sh
self=$0
[ ! -L "$self" ] || self=$(readlink -f "$self")
case $self in */*) prefix=\${self%/*}/.. ;; *) prefix=.. ;; esac
prefix=$(CDPATH= cd -P "$prefix" && pwd)
runtime=$prefix/${FOLDER}
unset LD_PRELOAD NODE_OPTIONS OPENSSL_CONF
. "$prefix/${PROCESSOR_CHECK_PATH}"
exec ${load}"$runtime/node" "$prefix/${script}" "$@"
`
}
