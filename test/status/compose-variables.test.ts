import test from 'ava'
import { read } from '../support/repository.ts'

/** These affect only the build, and the optional services. */
const OTHERS = ['NODE_IMAGE', 'NPM_CA_FILE', 'APPLICATION_IMAGE', 'POSTGRES_IMAGE', 'HSMLAB_DATABASE_PORTS']

test('the operator gets every variable of docker-compose.yml that a fix must repeat', (t) => {
  const namesOf = (pattern: RegExp) => [...read('docker-compose.yml').matchAll(pattern)].map(([, name]) => name)
  const repeated = [...namesOf(/^ +(\w+)=\$\{\1:-\}$/gm), ...OTHERS]
  t.deepEqual(
    namesOf(/\$\{(\w+)/g).filter((name) => !repeated.includes(name)),
    [],
  )
})
