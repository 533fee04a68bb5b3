import type { Resource, ResourceState } from '@hsmlab/audit'

type Key = { readonly name: string; readonly id: number; isDeleted?: boolean; isDisabled?: boolean }

/** An object whose content begins like this needs that key. */
export const under = ({ id }: Pick<Key, 'id'>, text: string): string => `key ${id}: ${text}`

const objectOf = (name: string, content: string, createdAt: number): Resource => ({
  kind: name.startsWith('/') ? 'file' : 'S3 object',
  bytes: Buffer.from(content),
  name,
  identity: content,
  title: name,
  fields: { content, size: content.length },
  createdAt,
})

/** Objects, files and keys, with every version that an object has had. The name of a file begins with a slash. It shares no code with hsmlab's services. */
export class ModelStore {
  readonly keys: Key[] = []
  private readonly current = new Map<string, Resource>()
  private readonly versions: Resource[] = []

  constructor(objects: Readonly<Record<string, string>>, keys: ReadonlyArray<Key> = []) {
    for (const [name, content] of Object.entries(objects)) this.objects.set(name, content)
    this.keys.push(...keys.map((key) => ({ ...key })))
  }

  readonly objects = {
    has: (name: string) => this.current.has(name),
    get: (name: string) => this.current.get(name)?.identity,
    delete: (name: string) => this.current.delete(name),
    set: (name: string, content: string) => {
      const version = objectOf(name, content, this.versions.length + 1)
      this.versions.push(version)
      this.current.set(name, version)
    },
  }

  state(): ResourceState {
    const objects = [...this.current.values()]
    const keys = this.keys.filter(({ isDeleted }) => isDeleted !== true)
    const encrypted = (isLost: (key: Key) => boolean | undefined) =>
      objects.flatMap(({ kind, name, title, identity }) => {
        const key = this.keys.find((each) => identity.startsWith(under(each, '')))
        if (key === undefined) return []
        return {
          kind,
          name,
          title,
          ...(isLost(key) === true ? { lostKeys: [key.name], usable: 0 } : { lostKeys: [], usable: 1 }),
        }
      })
    return {
      present: [
        ...objects,
        ...keys.map(({ name, id, isDisabled }): Resource => ({
          kind: 'KMS key',
          name,
          identity: `${id}`,
          title: name,
          fields: { state: isDisabled === true ? 'Disabled' : 'Enabled' },
        })),
      ],
      destroyed: this.versions
        .filter(({ kind, name, identity }) => kind !== 'file' && this.objects.get(name) !== identity)
        .map((each) => ({ ...each, bytes: undefined })),
      encrypted: encrypted(({ isDeleted }) => isDeleted),
      withDisabledKeys: encrypted(({ isDeleted, isDisabled }) => isDeleted ?? isDisabled),
      lostKmsKeys: this.keys.length - keys.length,
    }
  }
}
