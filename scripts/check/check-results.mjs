import { join, relative } from 'node:path'
import { SyntaxKind } from 'typescript/ast'
import { API } from 'typescript/sync'
import { root } from '../build/sources.mjs'

/**
 * Fails if a statement in `src` discards an `Either`, and with it a possible failure. Write `void (await call())` with a comment
 * where ignoring the result is right. oxlint has no such rule, and its plugins get no types.
 */

const CALLS = new Set([SyntaxKind.CallExpression, SyntaxKind.AwaitExpression])

/** The calls in a file whose value is not used. */
const discardedIn = (file) => {
  const found = []
  const visit = (node) => {
    if (node.kind === SyntaxKind.ExpressionStatement && CALLS.has(node.expression.kind)) found.push(node.expression)
    node.forEachChild(visit)
  }
  visit(file)
  return found
}

const canFail = (type) =>
  type !== undefined && (type.isUnionType() ? type.getTypes().some(canFail) : type.getSymbol()?.name === 'Left')

const findingsIn = ({ parsedCommandLine, program, checker }) =>
  parsedCommandLine.fileNames
    .filter((path) => relative(root, path).includes('/src/'))
    .flatMap((path) => {
      const file = program.getSourceFile(path)
      const calls = discardedIn(file)
      const types = calls.length === 0 ? [] : checker.getTypeAtLocation(calls)
      return calls
        .filter((_, index) => canFail(types[index]))
        .map((call) => {
          const line = file.text.slice(0, call.getStart()).split('\n').length
          return `${relative(root, path)}:${line}: the Either is not used: ${call.getText().split('\n')[0]}`
        })
    })

const openProjects = ['tsconfig.json', 'packages/lab/console/tsconfig.json'].map((path) => join(root, path))
const api = new API({ cwd: root })
const findings = api.createSnapshot({ openProjects }).getProjects().flatMap(findingsIn)
api.close()

if (findings.length > 0) {
  console.error(`${findings.join('\n')}\nHandle the failure, or write "void (await call())" and say why in a comment.`)
  process.exitCode = 1
}
