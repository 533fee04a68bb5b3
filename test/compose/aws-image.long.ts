import { appendFile, cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, DEBIAN_IMAGE, makeNodeImage, NODE_IMAGE, withStrictModes } from '../support/compose/images.ts'
import { commandsUnder, openTerminal } from '../support/compose/terminal.ts'
import { root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const EXAMPLE = 'examples/compose/java'

const LOGIN = 'pkcs11-tool --module /opt/cloudhsm/lib/libcloudhsm_pkcs11.so --login --pin user1:password1 -O'
const CONFIGURE_CLI = 'ln -s ../customerCA.crt etc/ && bin/configure-cli -a 10.0.1.10'
/** An image that is configured in its Dockerfile, with an address that no HSM has. */
const BUILT_IN = `FROM ${DEBIAN_IMAGE}
COPY --from=hsmlab /opt/cloudhsm /opt/cloudhsm
RUN /opt/cloudhsm/bin/configure-pkcs11 -a 10.0.1.99`
const KEEPS_SETTINGS = 'services: { app: { image: built-in, volumes: [/opt/cloudhsm/etc] } }'
/** hsmlab's docker-compose.yml has a service of this name too. */
const OWN_SERVICE = `  postgres: { image: ${DEBIAN_IMAGE}, command: sleep 9999, init: true }\n`

test('a Java image for AWS survives the incidents behind a proxy, and each container has its own settings', async (t) => {
  if (!hasTools(t, 'curl', 'javac', 'pkcs11-tool')) return
  const terminal = await openTerminal(t, { NODE_IMAGE, BASE_IMAGE: DEBIAN_IMAGE })
  if (terminal === undefined) return
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  const packages = ['openjdk-17-jdk-headless', 'curl', 'opensc']
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages })
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  const folder = join(clone, EXAMPLE)
  await cp(join(root, EXAMPLE), folder, { recursive: true })
  await appendFile(join(withStrictModes(folder), 'compose.yaml'), OWN_SERVICE)
  const type = (lines: string): Promise<string> => terminal.type(folder, lines)
  const inNewContainer = (line: string): Promise<string> =>
    type(`docker compose run --rm --no-deps -w /opt/cloudhsm --entrypoint sh app -c '${line}' || echo "exit $?"`)

  const commands = commandsUnder('examples/compose/README.md', 'A Java image as written for AWS')
  const [, up = '', incidents = '', down = ''] = commands.split('\n')
  t.notRegex(await type(up), /of this image lacks/)
  t.regex(await type(incidents), /10 incidents: 9 survived, 0 failed, 1 not hit/)
  t.regex(await type('docker compose exec -T app ls /opt/cloudhsm/etc'), /cloudhsm-jce.cfg\ncustomerCA.crt\n/)

  t.regex(await inNewContainer('echo "[$(id -u; command -v node; ls etc)]"'), /\[10001]/)
  t.regex(await inNewContainer('getent hosts postgres'), /^[\d.]+ +postgres/m)
  t.regex(
    await inNewContainer(`${LOGIN} && ${LOGIN} --keygen --key-type AES:5; ls run`),
    /label: +invoices[^]*cloudhsm-pkcs11\.log/,
  )
  t.regex(await inNewContainer('bin/cloudhsm-cli user list'), /"user1"/)
  t.regex(
    await inNewContainer(`${CONFIGURE_CLI} && bin/cloudhsm-cli user list && ${LOGIN}`),
    /"user1"[^]*rule client-address[^]*exit 1/,
  )
  t.regex(await inNewContainer('jar -tf java/cloudhsm-jce-5.16.2.jar'), /CloudHsmProvider\.class/)
  await type(`printf '${BUILT_IN}' | docker build --tag built-in - && echo '${KEEPS_SETTINGS}' > built-in.yaml`)
  const builtIn =
    'docker compose -f compose.yaml -f compose.override.yaml -f built-in.yaml run --rm --no-deps --entrypoint sh app'
  t.regex(
    await type(`! ${builtIn} -c 'cd /opt/cloudhsm; ln -sf ../customerCA.crt etc/ && ${LOGIN}'`),
    /10\.0\.1\.99.*rule stale-address/,
  )
  await type('HSMLAB_JCE_JAR=cloudhsm-jce-5.99.0.jar docker compose run --rm instance')
  t.regex(await inNewContainer('echo java/*'), /^java\/cloudhsm-jce-5.99.0.jar$/m)

  await inNewContainer('curl -sf $AWS_ENDPOINT_URL/health && curl -s http://control.invalid')
  t.is(await terminal.proxied(), 'GET http://control.invalid/ HTTP/1.1\n')
  await type(down)
})
