import type { KmsKey } from './state.ts'

/** A scheduled task. `at` is in microseconds of the Region's time. */
export type Due = Readonly<
  { at: number; key: KmsKey; do: 'delete' | 'rotate' } | { at: number; key: KmsKey; do: 'expire'; materialId: string }
>

export const workOn = (key: KmsKey): ReadonlyArray<Due> => {
  const { deletion, rotation, materials, pending } = key
  if (deletion !== undefined) return deletion.at === undefined ? [] : [{ at: deletion.at, key, do: 'delete' }]
  const isRotated = rotation !== undefined && key.isEnabled && (key.primaryRegion ?? key.region) === key.region
  return [
    ...(isRotated ? [{ at: rotation.nextAt, key, do: 'rotate' } as const] : []),
    ...[...materials, ...(pending ? [pending] : [])].flatMap(({ expiresAt, materialId, sealed }) =>
      expiresAt === undefined || sealed === undefined
        ? []
        : [{ at: expiresAt, key, do: 'expire', materialId } as const],
    ),
  ]
}

/** The next scheduled task of a key. */
export const nextWorkOn = (key: KmsKey): Due | undefined => workOn(key).toSorted((a, b) => a.at - b.at)[0]

/** The time at which the first imported material of a key expires, in microseconds of the Region's time. */
export const firstExpiryOf = ({ materials }: KmsKey): number | undefined => {
  const dates = materials.flatMap(({ sealed, expiresAt }) => (sealed === undefined ? [] : (expiresAt ?? [])))
  return dates.length === 0 ? undefined : Math.min(...dates)
}
