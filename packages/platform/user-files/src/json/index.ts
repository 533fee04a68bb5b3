export { misfitOf } from './misfit.ts'
export { type JsonFile, readJson } from './read-json.ts'
