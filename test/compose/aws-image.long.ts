import { appendFile, cp, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { rootCertificates } from 'node:tls'
import test from 'ava'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, DEBIAN_IMAGE, makeNodeImage, NODE_IMAGE, withStrictModes } from '../support/compose/images.ts'
import { commandsUnder, openTerminal } from '../support/compose/terminal.ts'
import { root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const EXAMPLE = 'examples/compose/java'

const LOGIN = 'pkcs11-tool --module /opt/cloudhsm/lib/libcloudhsm_pkcs11.so --login --pin user1:password1 -O'
const CONFIGURE_CLI = 'ln -s ../customerCA.crt etc/ && bin/configure-cli -a 10.0.1.10'
const STALE = `hsmlab chaos run stale-addresses --docker --service app --request 'http://127.0.0.1:$PORT/'`
const SERVE = 'exec java -jar /app/signer.jar'
const SIGN = 'java -Dline -Xbootclasspath/a:/own -jar'
const CA_HINT = /use \/opt\/cloudhsm\/customerCA.crt in place of a mounted/g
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
  const [, build = '', up = '', incidents = '', down = ''] = commands.split('\n')
  t.notRegex(await type(`${build}\n${up}`), /of this image lacks/)
  t.regex(await type(incidents), /10 incidents: 9 survived, 0 failed, 1 not hit/)
  t.regex(await type('docker compose exec -T app ls /opt/cloudhsm/etc'), /cloudhsm-jce.cfg\ncustomerCA.crt\n/)

  t.regex(await inNewContainer('jar -tf /app/signer.jar'), /CloudHsmProvider\.class/)
  t.regex(await inNewContainer('echo "[$(id -u; command -v node; ls etc)]"'), /\[10001]/)
  t.regex(await inNewContainer('getent hosts postgres'), /^[\d.]+ +postgres/m)
  t.regex(
    await inNewContainer(`${LOGIN} && ${LOGIN} --keygen --private --sensitive --key-type AES:5; ls run`),
    /label: +invoices[^]*cloudhsm-pkcs11\.log/,
  )
  t.regex(await inNewContainer('bin/cloudhsm-cli user list'), /"user1"/)
  t.regex(
    await inNewContainer(`${CONFIGURE_CLI} && bin/cloudhsm-cli user list && ${LOGIN}`),
    /"user1"[^]*rule client-address[^]*exit 1/,
  )
  t.regex(await inNewContainer('jar -tf java/cloudhsm-jce-5.16.2.jar'), /CloudHsmProvider\.class/)

  await type(`docker build --tag packed ${join(root, 'test/compose/packed')}`)
  /** Runs a Compose command for that image, with a third file that has these members. */
  const compose = async (command: string, line: string, members: object = {}): Promise<string> => {
    const app = { image: 'packed', entrypoint: ['sh', '-ec', `. /opt/cloudhsm/prepare; ${line}`], ...members }
    await writeFile(join(folder, 'packed.yaml'), JSON.stringify({ services: { app } }))
    return type(
      `docker compose -f compose.yaml -f compose.override.yaml -f packed.yaml ${command} --no-deps app || echo "exit $?"`,
    )
  }
  const runPacked = (line: string, members?: object): Promise<string> => compose('run --rm', line, members)
  const withoutShell = { entrypoint: `${SIGN} nested.jar` }
  t.regex(await runPacked('', withoutShell), /the packed provider was used/)
  for (const jar of ['shaded.jar', 'nested.jar'])
    t.regex(await runPacked(`${SIGN} ${jar}`), /signed with \[tool, jdk, underscore, line]/)
  t.regex(
    await runPacked('java -jar shaded.jar', { environment: { _JAVA_OPTIONS: '-Dline' } }),
    /signed with \[tool, jdk, line]/,
  )
  const javaClient = { extends: { file: join(clone, 'compose/client.yml'), service: 'java-client' } }
  t.regex(await runPacked('', { ...withoutShell, ...javaClient }), /signed with \[tool, jdk, line]/)

  await writeFile(join(folder, 'real-ca.crt'), rootCertificates[0] ?? '')
  await type(commandsUnder('docs/chaos/containers.md', 'Mounted files'))
  const allClients = `cd /opt/cloudhsm; for tool in jce pkcs11 cli; do bin/configure-$$tool --cluster-id $$(cat cluster-id); done
    set +e; ${SIGN} /packed/shaded.jar 2>&1 | grep -E '^(signed|Exception)'; ${LOGIN}; bin/cloudhsm-cli user list`
  const mounting = (file: string) => ({ volumes: [`./${file}:/opt/cloudhsm/etc/customerCA.crt:ro`] })
  for (const members of [{}, mounting('real-ca.crt')]) {
    const output = await runPacked(allClients, members)
    t.is(output.match(CA_HINT)?.length, 3, output)
  }
  t.regex(await runPacked(allClients, mounting('hsmlab-ca.crt')), /signed with[^]*invoices[^]*"user1"/)
  await type(`echo '{"clusters":[]}' > own.cfg`)
  t.regex(
    await runPacked(allClients, { volumes: ['./own.cfg:/opt/cloudhsm/etc/cloudhsm-jce.cfg:ro'] }),
    /Cannot write .*leave that mount out/,
  )

  const link = 'ln -sf ../customerCA.crt /opt/cloudhsm/etc/'
  t.regex(
    await runPacked(`${link}; ${SIGN} shaded.jar`, { volumes: ['/opt/cloudhsm/etc'] }),
    /10\.0\.1\.99.*rule stale-address/,
  )
  await compose('up --detach', SERVE)
  t.regex(await type(`${STALE} || echo "exit $?"`), /NOT RUN[^]*cloudhsm-jce.cfg names 10\.0\.1\.99[^]*exit 2/)
  t.notRegex(await type('docker ps --all'), /hsmlab-settings/)
  await compose('up --detach', SERVE, { image: 'java-app' })
  t.regex(await type(`${STALE} || echo "exit $?"`), /did not depend on HSM addresses[^]*exit 5/)
  await compose(
    'up --detach',
    `${link}; /opt/cloudhsm/bin/configure-jce --cluster-id $$(cat /opt/cloudhsm/cluster-id); ${SERVE}`,
  )
  t.regex(await type(`${STALE} --require-hit`), /The faults hit/)

  await type('HSMLAB_JCE_JAR=cloudhsm-jce-5.99.0.jar docker compose run --rm instance')
  t.regex(await inNewContainer('echo java/*'), /^java\/cloudhsm-jce-5.99.0.jar$/m)
  t.regex(await runPacked(`${SIGN} shaded.jar`), /signed with/)

  await inNewContainer('curl -sf $AWS_ENDPOINT_URL/health && curl -s http://control.invalid')
  t.is(await terminal.proxied(), 'GET http://control.invalid/ HTTP/1.1\n')
  await type(down)
})
