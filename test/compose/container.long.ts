import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { startDockerd } from '../support/compose/dockerd.ts'
import { HSMLAB_IMAGE, importFolder, makeHsmlabImage } from '../support/compose/images.ts'
import { read } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { requireTool, toolOf } from '../support/tools.ts'

/** The commands of the page, except that the image is built locally. */
const recipe = (): string => {
  const page = read('docs/testing/container.md')
  const commands = [...page.matchAll(/^```console\n(.*?)^```$/gms)].map(([, block = '']) => block).join('')
  return commands.replaceAll(/^\$ /gm, '').replace(/^docker build .*$/m, '')
}

/** Checks for behaviour that users rely on but the page does not show. */
const CHECKS = `
docker exec hsmlab hsmlab status | grep 'All HSMs hold the same keys'
docker exec hsmlab cloudhsm-cli user list | grep user1
docker exec hsmlab ls /app/README.md /app/docs/README.md /app/examples/pytest/conftest.py
docker stop hsmlab
docker inspect --format 'exit code {{.State.ExitCode}}' hsmlab
docker run --rm hsmlab --help
docker run --rm hsmlab sh -c 'echo "user $(id -u)"'
docker run --rm hsmlab -p '"Node " + 6 * 7'
docker run --rm --read-only --cap-drop ALL --detach --name bare hsmlab --empty
until docker exec bare node /app/healthcheck.mjs; do sleep 0.2; done
docker exec bare hsmlab status
docker stop bare
`

test('a single container serves other containers and the host, as described in docs/testing/container.md', async (t) => {
  const busybox = requireTool(t, 'busybox')
  const trixie = requireTool(t, 'trixie')
  const tool = requireTool(t, 'pkcs11-tool')
  if (busybox === undefined || trixie === undefined || tool === undefined) return
  const docker = await startDockerd(t)
  if (docker === undefined) return
  await makeHsmlabImage(docker, busybox)
  await docker.docker('tag', HSMLAB_IMAGE, 'hsmlab')
  await importFolder(docker, trixie, 'my-suite')
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-container-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  t.teardown(() => docker.docker('rm', '--force', '--volumes', 'hsmlab'))
  await mkdir(join(folder, 'suite'))
  await writeFile(join(folder, 'suite/run.sh'), `set -e\n${recipe()}\n${CHECKS}`)
  const { status, text } = await run(...docker.enter(toolOf(t, 'bash'), ['run.sh']), {
    cwd: join(folder, 'suite'),
    env: docker.env,
  })
  t.is(status, 0, text)
  t.is(text.match(/Key generated/g)?.length, 2, text)
  t.regex(text, /^exit code 0$/m)
  t.regex(text, /^Usage: hsmlab /m)
  t.regex(text, /^user 1000$/m)
  t.regex(text, /^Node 42$/m)
  t.regex(text, /^No cluster\./m)
})
