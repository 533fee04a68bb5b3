/** An expression of metric math ("Metric math syntax and functions", Amazon CloudWatch User Guide). */
export type Expression =
  | Readonly<{ kind: 'number'; value: number }>
  | Readonly<{ kind: 'text' | 'name'; text: string }>
  | Readonly<{ kind: 'list'; items: ReadonlyArray<Expression> }>
  | Readonly<{ kind: 'call'; name: string; operands: ReadonlyArray<Expression> }>
  | Readonly<{ kind: 'operator'; name: string; left: Expression; right: Expression }>

/** An error in an expression. It is thrown only inside `math/`, and `runQueries` returns its message. */
export class MathFault extends Error {}

export const fault = (message: string): never => {
  throw new MathFault(message)
}

const TOKEN = /(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?|\w+|"[^"]*"|'[^']*'|[<>=!]=|&&|\|\||\S/g

/** The operators by precedence, lowest first. */
const LEVELS = [
  ['OR', '||'],
  ['AND', '&&'],
  ['==', '!=', '<=', '>=', '<', '>'],
  ['+', '-'],
  ['*', '/'],
]
const DEPTH_MAX = 50

/** Throws `MathFault`. */
export const parse = (text: string): Expression => {
  const tokens = [...(text.match(TOKEN) ?? [])]
  let [place, depth] = [0, 0]
  const takes = (token: string): boolean => tokens[place] === token && ++place > 0
  const unexpected = (): never =>
    fault(place < tokens.length ? `${tokens[place]} is not expected here` : 'it ends too early')

  const listUntil = (end: string): ReadonlyArray<Expression> => {
    if (takes(end)) return []
    const items = [binary(0)]
    while (takes(',')) items.push(binary(0))
    return takes(end) ? items : unexpected()
  }
  const operand = (): Expression => {
    if (takes('[')) return { kind: 'list', items: listUntil(']') }
    if (takes('(')) {
      const inner = binary(0)
      return takes(')') ? inner : unexpected()
    }
    const token = tokens[place] ?? ''
    if (!/^(?:\w|\.\d|["'][^])/.test(token)) return unexpected()
    place += 1
    if (/^[\d.]/.test(token)) return { kind: 'number', value: Number(token) }
    if (/^["']/.test(token)) return { kind: 'text', text: token.slice(1, -1) }
    return takes('(') ? { kind: 'call', name: token, operands: listUntil(')') } : { kind: 'name', text: token }
  }
  const power = (): Expression => {
    const left = operand()
    return takes('^') ? { kind: 'operator', name: '^', left, right: signed() } : left
  }
  const signed = (): Expression => {
    if (++depth > DEPTH_MAX) fault('it is nested too deeply')
    const read: Expression = takes('-')
      ? { kind: 'operator', name: '-', left: { kind: 'number', value: 0 }, right: signed() }
      : power()
    depth -= 1
    return read
  }
  const binary = (level: number): Expression => {
    const names = LEVELS[level]
    if (names === undefined) return signed()
    let left = binary(level + 1)
    for (let name = names.find(takes); name !== undefined; name = names.find(takes)) {
      left = { kind: 'operator', name, left, right: binary(level + 1) }
    }
    return left
  }

  const whole = binary(0)
  return place === tokens.length ? whole : unexpected()
}
