/**
 * Derives the members of each event's `data` from the line tables. A template copies members of the stored event, so its paths select
 * from the type of that event. A function has the type of its result. The types are printed without brands, aliases and libraries.
 */

import { join } from 'node:path'
import { EVENT_LINES, isHandleName } from '@hsmlab/audit'
import { invariant } from '@hsmlab/base'
import { filesUnder, root } from '../support/repository.ts'
import { loadCompiler, type TypeScript } from '../support/typescript.ts'

export type Member = Readonly<{ name: string; isOptional: boolean; type: string }>
export type EventType = Readonly<{ type: string; isRoutine: boolean; members: ReadonlyArray<Member> }>
export type LogTypes = Readonly<{ log: string; types: ReadonlyArray<EventType> }>

type Type = TypeScript.Type

const ts = loadCompiler()

/** A longer list of literals, such as all opcodes, is printed as `string`. */
const LITERALS_MAX = 12

const OPTIONS = {
  strict: true,
  exactOptionalPropertyTypes: true,
  noEmit: true,
  allowImportingTsExtensions: true,
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.NodeNext,
  lib: ['lib.esnext.d.ts'],
  types: [],
}

/** A program of these files, with the checks that matter for the types of events. */
export const programOf = (files: ReadonlyArray<string>): TypeScript.Program => ts.createProgram(files, OPTIONS)

const memberText = ({ name, isOptional, type }: Member): string =>
  `${/^[\w[]+(?:: string\])?$/.test(name) ? name : `'${name}'`}${isOptional ? '?' : ''}: ${type}`

export const objectText = (members: ReadonlyArray<Member>): string =>
  members.length === 0 ? 'Record<string, never>' : `{ ${members.map(memberText).join('; ')} }`

const variantsOf = (type: Type): ReadonlyArray<Type> => (type.isUnion() ? type.types : [type])
const isUndefined = ({ flags }: Type): boolean => (flags & ts.TypeFlags.Undefined) !== 0

const primitiveText = (type: Type): string | undefined => {
  invariant(!(type.flags & ts.TypeFlags.Any), 'the compiler resolves the type of every member')
  if (type.isIntersection()) return type.types.map(primitiveText).find((text) => text !== undefined)
  if (type.isStringLiteral()) return `'${type.value}'`
  const kinds = {
    string: 'StringLike',
    number: 'NumberLike',
    boolean: 'BooleanLike',
    null: 'Null',
    unknown: 'Unknown',
  } as const
  return Object.entries(kinds).find(([, flag]) => type.flags & ts.TypeFlags[flag])?.[0]
}

const typePrinter = (checker: TypeScript.TypeChecker) => {
  const variantText = (type: Type): string => {
    const primitive = primitiveText(type)
    if (primitive !== undefined) return primitive
    const element = checker.isArrayLikeType(type) ? type.getNumberIndexType() : undefined
    if (element === undefined) return objectText(membersOf([type]))
    const text = unionText([element])
    return /^\w+$/.test(text) ? `${text}[]` : `Array<${text}>`
  }

  const unionText = (types: ReadonlyArray<Type>): string => {
    const texts = [
      ...new Set(types.flatMap(variantsOf).flatMap((each) => (isUndefined(each) ? [] : variantText(each)))),
    ]
    const literals = texts.filter((text) => text.startsWith("'"))
    const isString = literals.length > LITERALS_MAX || texts.includes('string')
    return [...new Set(texts.map((text) => (isString && literals.includes(text) ? 'string' : text)))]
      .toSorted()
      .join(' | ')
  }

  /** The members of all `variants`, or only those in `paths`. A member is optional unless every variant has it. */
  const membersOf = (variants: ReadonlyArray<Type>, paths?: ReadonlyArray<string>): ReadonlyArray<Member> => {
    const names =
      paths?.map((path) => path.split('.')[0] ?? '') ??
      variants.flatMap((each) => each.getProperties().map(({ name }) => name))
    const members = [...new Set(names)].flatMap((name): ReadonlyArray<Member> => {
      const symbols = variants.map((each) => each.getProperty(name))
      const all = symbols.flatMap((each) => (each ? variantsOf(checker.getTypeOfSymbol(each)) : []))
      const types = all.filter((each) => !isUndefined(each) && !(each.flags & ts.TypeFlags.Never))
      if (types.length === 0) return []
      const isOptional = symbols.includes(undefined) || all.some(isUndefined)
      if (paths === undefined || paths.includes(name)) {
        const type = unionText(types)
        return [{ name, isOptional, type: paths && isHandleName(name) && type === 'number' ? 'string' : type }]
      }
      const inner = paths.flatMap((path) => (path.startsWith(`${name}.`) ? path.slice(name.length + 1) : []))
      return [{ name, isOptional, type: objectText(membersOf(types, inner)) }]
    })
    const rest = paths === undefined ? variants.flatMap((each) => each.getStringIndexType() ?? []) : []
    if (rest.length === 0) return members
    return [...members, { name: '[name: string]', isOptional: false, type: unionText(rest) }]
  }
  return membersOf
}

/** Each `lineTable<Event>(options)(lines)` in a file. */
const tablesIn = (node: TypeScript.Node): ReadonlyArray<readonly [TypeScript.Node, TypeScript.Node]> => {
  if (ts.isCallExpression(node) && ts.isCallExpression(node.expression)) {
    const [[event] = [], [lines]] = [node.expression.typeArguments, node.arguments]
    if (event && lines && node.expression.expression.getText() === 'lineTable') return [[event, lines]]
  }
  return node.getChildren().flatMap(tablesIn)
}

export const dataMembers = (): ReadonlyArray<LogTypes> => {
  const files = filesUnder('packages/lab/audit/src/events/lines').map((path) => join(root, path))
  const program = programOf(files)
  const checker = program.getTypeChecker()
  const membersOf = typePrinter(checker)
  const typeOf = (type: Type, name: string): Type => {
    const symbol = type.getProperty(name)
    invariant(symbol !== undefined, `${checker.typeToString(type)} has ${name}`)
    return checker.getTypeOfSymbol(symbol)
  }
  const tables = files
    .flatMap((file) => program.getSourceFile(file) ?? [])
    .flatMap(tablesIn)
    .map((nodes) => nodes.map((node) => checker.getTypeAtLocation(node)))
  return [...EVENT_LINES].map(([log, lines]) => {
    const [events, table] = tables.find(([, each]) => [...lines.keys()].every((type) => each?.getProperty(type))) ?? []
    invariant(events !== undefined && table !== undefined, `the table of ${log} is in the folder of the lines`)
    const types = [...lines].map(([type, { isRoutine, paths }]): EventType => {
      const variants = variantsOf(events).filter((each) =>
        variantsOf(typeOf(each, 'type')).map(primitiveText).includes(`'${type}'`),
      )
      const [call] = typeOf(table, type).getCallSignatures()
      if (call === undefined) return { type, isRoutine, members: membersOf(variants, paths) }
      const data = variantsOf(call.getReturnType()).flatMap((each) => variantsOf(typeOf(each, 'data')))
      // A line that returns `AllMembers` passes on its whole event.
      const isWhole = data[0]?.aliasSymbol?.name === 'AllMembers'
      return {
        type,
        isRoutine,
        members: isWhole ? membersOf(variants).filter(({ name }) => name !== 'type') : membersOf(data),
      }
    })
    return { log, types }
  })
}
