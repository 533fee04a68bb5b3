export { decodeYaml } from './decode-yaml.ts'
export { type ReadYaml, readYaml } from './read-yaml.ts'
export { yamlBoolean, yamlNumber } from './scalars.ts'
