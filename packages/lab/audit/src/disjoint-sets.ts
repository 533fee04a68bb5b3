/** Groups of names that grow by joining (union-find). */
export interface DisjointSets {
  /** The name that stands for the group of `name`. A later `join` may change it. */
  readonly rootOf: (name: string) => string
  readonly join: (one: string, other: string) => void
}

export const disjointSets = (): DisjointSets => {
  const parents = new Map<string, string>()
  const rootOf = (name: string): string => {
    let root = name
    for (let next = parents.get(root); next !== undefined; next = parents.get(root)) root = next
    if (root !== name) parents.set(name, root)
    return root
  }
  return {
    rootOf,
    join: (one, other) => {
      if (rootOf(one) !== rootOf(other)) parents.set(rootOf(one), rootOf(other))
    },
  }
}
