import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { numberParam, textParam } from '../faults/fault-params.ts'
import { LOSS_METHODS } from '../faults/losses.ts'
import { LIST_QUERY } from './list-query.ts'
import { DETAIL_METHODS } from './detail-methods.ts'

const moment = (summary: string) =>
  numberParam('MICROS', `${summary}, in microseconds of the Region's time`, 0, Number.MAX_SAFE_INTEGER)

const NAME_LENGTH_MAX = 2048

export const KEY_HISTORY_PARAMS = {
  name: textParam(
    'NAME',
    'a label, id, handle, alias or ARN of a key',
    (value): value is string => typeof value === 'string' && value !== '' && value.length <= NAME_LENGTH_MAX,
  ),
  fromMicros: moment('the start of the period'),
  toMicros: moment('the end of the period, which is left out'),
} as const

export const FINDINGS_PARAMS = { atMicros: moment('the time of the findings') } as const

/** Queries that read all logs. Their responses have a bounded size: `omitted` counts the entries that did not fit. */
export const HISTORY_METHODS = {
  /** `story` is the output of `hsmlab audit key --json`, truncated to the newest lines if it is long. */
  keyStory: {
    params: struct(
      { name: KEY_HISTORY_PARAMS.name.codec },
      { fromMicros: KEY_HISTORY_PARAMS.fromMicros.codec, toMicros: KEY_HISTORY_PARAMS.toMicros.codec },
    ),
    result: t.strict({
      story: t.UnknownRecord,
      omitted: t.strict({ keys: t.number, grants: t.number, lines: t.number, totals: t.number, dependants: t.number }),
    }),
  },
  /**
   * A page of the actions of a period, newest first. `user` and `key` are names as `hsmlab audit user` and `hsmlab audit key` take them.
   * `withLogins` adds logins and the calls that only read.
   */
  actions: {
    params: t.exact(
      t.partial({
        ...LIST_QUERY,
        user: KEY_HISTORY_PARAMS.name.codec,
        key: KEY_HISTORY_PARAMS.name.codec,
        withLogins: t.boolean,
        fromMicros: KEY_HISTORY_PARAMS.fromMicros.codec,
        toMicros: KEY_HISTORY_PARAMS.toMicros.codec,
      }),
    ),
    result: t.strict({ page: t.UnknownRecord }),
  },
  /** A page of the token keys that the HSMs have held up to `atMicros`, in the machine's time. The search covers former names too. */
  keys: {
    params: t.exact(t.partial({ ...LIST_QUERY, atMicros: t.number })),
    result: t.strict({ page: t.UnknownRecord }),
  },
  /** `report` is the output of `hsmlab audit findings --json`, truncated to the most severe findings if it is long. */
  findings: {
    params: t.exact(t.partial({ atMicros: FINDINGS_PARAMS.atMicros.codec })),
    result: t.strict({ report: t.UnknownRecord, omitted: t.strict({ findings: t.number }) }),
  },
  /** The result of `hsmlab audit verify`, without the files of objects and blocks. `lines` has the problems, or what was checked. */
  evidence: {
    params: t.strict({}),
    result: t.strict({
      state: t.keyof({ intact: null, lost: null, unchecked: null, damaged: null }),
      verdict: t.string,
      lines: t.readonlyArray(t.string),
    }),
  },
  ...LOSS_METHODS,
  ...DETAIL_METHODS,
} as const
export type HistoryMethods = typeof HISTORY_METHODS
