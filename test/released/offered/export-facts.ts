import { join } from 'node:path'
import { NODE } from '@hsmlab/ports/programs'
import { read, root } from '../../support/repository.ts'
import { run } from '../../support/run.ts'
import { loadCompiler, type TypeScript } from '../../support/typescript.ts'
import { fact, type Facts, needs } from './facts.ts'

type Manifest = Readonly<{ exports: Readonly<Record<string, Readonly<{ import: Readonly<{ types: string }> }>>> }>

const MODULES = ['client', 'events', 'testing']

/** The depth to which members are listed: `TestCluster.clientConfig.region`. */
const DEPTH_MAX = 2

/** The types that users create must not get new required members, and those that users read must not get optional ones. */
const INPUT = /(?:Options| Login| HsmKey)$/
const OUTPUT = / (?:ChaosResult|ClientConfig|DueWork|FoundKey|TestCluster)$/

const outputOf = async (...args: ReadonlyArray<string>): Promise<string> => {
  const { status, stdout, text } = await run(NODE, args, { cwd: root, millisMax: 600_000 })
  if (status !== 0) throw new Error(`node ${args.join(' ')}: ${text}`)
  return stdout.toString()
}

/** The test runner does not build the declarations that a release ships. */
export const buildDeclarations = (): Promise<string> => outputOf('scripts/build/build.mjs', '--types')

const typeFacts = (ts: typeof TypeScript, checker: TypeScript.TypeChecker) => {
  const { TypeFlags, SymbolFlags } = ts
  const kindOf = (type: TypeScript.Type): string => {
    if (type.isStringLiteral() || type.isNumberLiteral()) return `= ${type.value}`
    if (type.flags & TypeFlags.BooleanLike) return 'boolean'
    if (type.flags & TypeFlags.Intersection && !(type as TypeScript.IntersectionType).types.every(isObject))
      return kindOf((type as TypeScript.IntersectionType).types.find((each) => !isObject(each)) ?? type)
    if (!isObject(type) && !type.isIntersection()) return checker.typeToString(type)
    if (type.getCallSignatures().length > 0) return 'function'
    return checker.isArrayType(type) ? 'array' : 'object'
  }
  const isObject = (type: TypeScript.Type): boolean => (type.flags & TypeFlags.Object) !== 0
  const isOurs = ({ declarations = [] }: TypeScript.Symbol): boolean =>
    declarations.every((each) => !each.getSourceFile().fileName.includes('/node_modules/'))
  const factsOf = (path: string, type: TypeScript.Type, depth: number): Facts =>
    (type.isUnion() ? type.types : [type]).flatMap((variant) => {
      const kind = kindOf(variant)
      if (kind === 'undefined') return []
      if (kind !== 'object' || depth === DEPTH_MAX) return [fact('export', path, kind)]
      const members = variant.getProperties().filter(isOurs)
      const mandatory = members.filter(({ flags }) => !(flags & SymbolFlags.Optional)).map(({ name }) => name)
      return [
        fact('export', path, kind),
        ...(INPUT.test(path) ? [fact('export', path, needs(mandatory))] : []),
        ...(OUTPUT.test(path) ? mandatory.map((name) => fact('export', `${path}.${name}`, 'always present')) : []),
        ...members.flatMap((each) =>
          factsOf(`${path}.${checker.symbolToString(each)}`, checker.getTypeOfSymbol(each), depth + 1),
        ),
      ]
    })
  return (path: string, exported: TypeScript.Symbol): Facts => {
    const symbol = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
    const isType = (symbol.flags & SymbolFlags.Type) !== 0
    return factsOf(path, isType ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol), 0)
  }
}

const declarationFacts = (): Facts => {
  const ts = loadCompiler()
  const { exports } = JSON.parse(read('package.json')) as Manifest
  const fileOf = (name: string): string => join(root, exports[`./${name}`]?.import.types ?? '')
  const program = ts.createProgram(MODULES.map(fileOf), {
    strict: true,
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.NodeNext,
    lib: ['lib.esnext.d.ts'],
    types: [],
  })
  const checker = program.getTypeChecker()
  const factsOf = typeFacts(ts, checker)
  return MODULES.flatMap((name) => {
    const source = program.getSourceFile(fileOf(name))
    const module = source && checker.getSymbolAtLocation(source)
    const symbols = module === undefined ? [] : checker.getExportsOfModule(module)
    return symbols.flatMap((each) => factsOf(`hsmlab/${name} ${each.name}`, each))
  })
}

const runtimeFacts = async (name: string, loader: 'import' | 'require'): Promise<Facts> => {
  const script = `Promise.resolve(${loader}('hsmlab/${name}')).then((all) => console.log(Object.keys(all).join()))`
  const names = (await outputOf('-e', script)).trim().split(',')
  return names.map((each) => fact('export', `hsmlab/${name} ${each}`, `value of ${loader}`))
}

/** The exports of `hsmlab/client`, `hsmlab/events` and `hsmlab/testing`, with their members. Call `buildDeclarations` first. */
export const exportFacts = async (): Promise<Facts> => {
  const loaded = MODULES.flatMap((name) => [runtimeFacts(name, 'import'), runtimeFacts(name, 'require')])
  return [...(await Promise.all(loaded)).flat(), ...declarationFacts()]
}
