/**
 * Turns TypeScript declarations and their doc comments into sections of a page.
 *
 * TypeScript has no JavaScript API, so this file reads only the syntax. It looks a name up in the given files, and follows the forms that
 * hsmlab's public types use: intersections, `extends`, `Readonly`, `Omit` and generic aliases of functions.
 */
import {
  type BindingPattern,
  type Class,
  type Expression,
  type Node,
  parseSync,
  type Span,
  type Statement,
  type TSInterfaceDeclaration,
  type TSType,
  type TSTypeAliasDeclaration,
  type VariableDeclarator,
} from 'oxc-parser'
import { read } from '../support/repository.ts'
import { markdownTable } from './markdown.ts'

type Source = Readonly<{ textOf: (span: Span) => string; docOf: (span: Span) => string }>
type Declared = TSTypeAliasDeclaration | TSInterfaceDeclaration | Class | VariableDeclarator
type Declaration = Readonly<{ node: Declared; doc: string; source: Source }>
type Declarations = ReadonlyMap<string, Declaration>
type Member = Readonly<{ name: string; type: string; doc: string }>

/** A path in a comment becomes a link from docs/appendix. */
const withLinks = (text: string): string =>
  text.replaceAll(/\bdocs\/([\w/-]+\.md(?:#[\w-]+)?)/g, (path, page: string) => `[${path}](../${page})`)

const onOneLine = (code: string): string =>
  code
    .replaceAll(/,?\s*\n\s*([)>])/g, '$1')
    .replaceAll(/([(<])\s*\n\s*/g, '$1')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/Readonly<(\{[^{}]*\})>/g, '$1')
    .replaceAll(/(\?: [^;}]+?) \| undefined/g, '$1')

const declaredBy = (statement: Node | Statement | null): ReadonlyArray<Declared> => {
  if (statement?.type === 'ExportNamedDeclaration') return declaredBy(statement.declaration)
  if (statement?.type === 'VariableDeclaration') return statement.declarations
  const isType = statement?.type === 'TSTypeAliasDeclaration' || statement?.type === 'TSInterfaceDeclaration'
  return isType || statement?.type === 'ClassDeclaration' ? [statement] : []
}

const nameOf = (node: BindingPattern | Expression | Node | null): string =>
  node?.type === 'Identifier' ? node.name : ''

const declarationsIn = (path: string): ReadonlyArray<readonly [string, Declaration]> => {
  const text = read(path)
  const { program, comments } = parseSync(path, text)
  const source: Source = {
    textOf: ({ start, end }) => onOneLine(text.slice(start, end)),
    docOf: ({ start }) => {
      const { value = '', end = 0 } = comments.findLast((comment) => comment.end <= start) ?? {}
      const isDoc = value.startsWith('*') && text.slice(end, start).trim() === ''
      return isDoc ? withLinks(value.replaceAll(/^ *\* ?/gm, '').trim()) : ''
    },
  }
  return program.body.flatMap((statement) =>
    declaredBy(statement).map((node) => [nameOf(node.id), { node, doc: source.docOf(statement), source }] as const),
  )
}

/** The text of a type. An alias of a function is replaced by that function, with the alias's arguments. */
const typeText = (type: TSType, source: Source, all: Declarations): string => {
  const alias = type.type === 'TSTypeReference' ? all.get(nameOf(type.typeName)) : undefined
  if (type.type !== 'TSTypeReference' || alias?.node.type !== 'TSTypeAliasDeclaration') return source.textOf(type)
  if (alias.node.typeAnnotation.type !== 'TSFunctionType') return source.textOf(type)
  const given = new Map(
    alias.node.typeParameters?.params.map(({ name }, i) => [name.name, type.typeArguments?.params[i]]),
  )
  return alias.source.textOf(alias.node.typeAnnotation).replaceAll(/\w+/g, (word) => {
    const argument = given.get(word)
    return argument === undefined ? word : source.textOf(argument)
  })
}

const properties = (nodes: ReadonlyArray<Node>, source: Source, all: Declarations): ReadonlyArray<Member> =>
  nodes.flatMap((node) => {
    if ((node.type !== 'TSPropertySignature' && node.type !== 'PropertyDefinition') || !node.typeAnnotation) return []
    const key = source.textOf(node.key)
    const type = typeText(node.typeAnnotation.typeAnnotation, source, all)
    const name = node.computed ? `[${key}]` : key
    const shown =
      node.optional === true ? { name: `${name}?`, type: type.replace(/ \| undefined$/, '') } : { name, type }
    return [{ ...shown, doc: source.docOf(node) }]
  })

const membersOfName = (name: string, args: ReadonlyArray<TSType>, source: Source, all: Declarations) => {
  const [first, keys] = args
  const inner = first === undefined ? [] : membersOfType(first, source, all)
  if (name === 'Readonly') return inner
  if (name === 'Omit' && keys) return inner.filter((member) => !source.textOf(keys).includes(`'${member.name}'`))
  const declaration = all.get(name)
  return declaration === undefined ? [] : membersOf(declaration, all)
}

const membersOfType = (type: TSType, source: Source, all: Declarations): ReadonlyArray<Member> => {
  if (type.type === 'TSTypeLiteral') return properties(type.members, source, all)
  if (type.type === 'TSIntersectionType') return type.types.flatMap((each) => membersOfType(each, source, all))
  if (type.type !== 'TSTypeReference') return []
  return membersOfName(nameOf(type.typeName), type.typeArguments?.params ?? [], source, all)
}

const membersOf = ({ node, source }: Declaration, all: Declarations): ReadonlyArray<Member> => {
  if (node.type === 'VariableDeclarator') return []
  if (node.type === 'TSTypeAliasDeclaration') return membersOfType(node.typeAnnotation, source, all)
  const inherited = (node.type === 'TSInterfaceDeclaration' ? node.extends : []).flatMap((parent) =>
    membersOfName(nameOf(parent.expression), parent.typeArguments?.params ?? [], source, all),
  )
  return [...inherited, ...properties(node.body.body, source, all)]
}

/** The type of an alias or a constant, or the head of a function. */
const signatureOf = ({ node, source }: Declaration): string => {
  if (node.type === 'TSTypeAliasDeclaration') return source.textOf(node.typeAnnotation)
  if (node.type !== 'VariableDeclarator' || node.init === null) return ''
  if (node.id.typeAnnotation) return source.textOf(node.id)
  const end = node.init.type === 'ArrowFunctionExpression' ? node.init.body.start : node.end
  return source.textOf({ start: node.start, end }).replace(/ => $/, '')
}

const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``)

/** A section for each of `names`, which `files` declare: its doc comment, and a table of its members or else its type. */
export const declarationSections = (files: ReadonlyArray<string>, names: ReadonlyArray<string>): string => {
  const all: Declarations = new Map(files.flatMap(declarationsIn))
  const sections = names.flatMap((name) => {
    const declaration = all.get(name)
    if (declaration === undefined) throw new Error(`${name} is not declared in ${files.join(', ')}`)
    const rows = membersOf(declaration, all).map((member) => [code(member.name), code(member.type), member.doc])
    return [
      `## ${name}`,
      ...(rows.length === 0 ? [code(signatureOf(declaration))] : []),
      declaration.doc,
      ...(rows.length === 0 ? [] : [markdownTable(['Member', 'Type', 'Description'], rows)]),
    ]
  })
  return sections.filter((text) => text !== '').join('\n\n')
}
