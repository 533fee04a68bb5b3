import type { Json } from '@hsmlab/base'
import { type Member, type ServiceModel, type Shape, shapeOf } from '../service-model.ts'
import type { Form } from './form.ts'

type Model = Pick<ServiceModel, 'protocol' | 'shapes'>

const capitalised = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1)

/** EC2 has its own names for query parameters ("AWS EC2 query protocol", Smithy specification). */
const nameOf = ({ protocol }: Model, name: string, { queryName, locationName }: Member): string => {
  if (protocol !== 'ec2') return locationName ?? name
  return queryName ?? (locationName === undefined ? name : capitalised(locationName))
}

const numbered = (form: Form): ReadonlyArray<Form> =>
  [...form.below]
    .filter(([name]) => /^\d{1,5}$/.test(name))
    .sort(([a], [b]) => Number(a) - Number(b))
    .map(([, below]) => below)

const NOTHING: Form = { below: new Map() }

const readList = (model: Model, shape: Shape, member: Member, form: Form): Json | undefined => {
  const { member: element } = shape
  if (element === undefined) return undefined
  const isFlat = model.protocol === 'ec2' || shape.flattened === true || member.flattened === true
  const all = numbered(isFlat ? form : (form.below.get(element.locationName ?? 'member') ?? NOTHING))
  // A form cannot express an empty list, except that botocore sends an empty string for it.
  return all.length === 0
    ? form.text === ''
      ? []
      : undefined
    : all.map((each) => readMember(model, element, each) ?? null)
}

const readMap = (model: Model, { key, value, flattened }: Shape, form: Form): Json | undefined => {
  const entries = numbered(flattened === true ? form : (form.below.get('entry') ?? NOTHING))
  if (entries.length === 0 || key === undefined || value === undefined) return undefined
  return Object.fromEntries(
    entries.map((entry) => [
      entry.below.get(key.locationName ?? 'key')?.text ?? '',
      readMember(model, value, entry.below.get(value.locationName ?? 'value') ?? NOTHING) ?? null,
    ]),
  )
}

const readMember = (model: Model, member: Member, form: Form): Json | undefined => {
  const shape = shapeOf(model, member.shape)
  if (shape.type === 'structure') return form.below.size === 0 ? undefined : readFormInput(model, shape, form)
  if (shape.type === 'list') return readList(model, shape, member, form)
  return shape.type === 'map' ? readMap(model, shape, form) : form.text
}

/** Converts form parameters to request members. All scalar values are strings. */
export const readFormInput = (model: Model, shape: Shape, form: Form): Readonly<Record<string, Json>> =>
  Object.fromEntries(
    Object.entries(shape.members ?? {}).flatMap(([name, member]) => {
      const found = form.below.get(nameOf(model, name, member))
      const value = found === undefined ? undefined : readMember(model, member, found)
      return value === undefined ? [] : [[name, value]]
    }),
  )
