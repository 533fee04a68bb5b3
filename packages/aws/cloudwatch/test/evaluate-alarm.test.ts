import test from 'ava'
import { stateFor } from '../src/alarms/evaluate-alarm.ts'

const [A, O, I, KEPT] = ['ALARM', 'OK', 'INSUFFICIENT_DATA', undefined] as const

/** The tables of "How alarm state is evaluated when data is missing" (Amazon CloudWatch User Guide). */
const EXAMPLES = [
  [3, '0-X-X', [O, O, O, O]],
  [3, '0----', [O, O, O, O]],
  [3, '-----', [I, KEPT, A, O]],
  [3, '0XX-X', [A, A, A, A]],
  [3, '----X', [I, KEPT, A, O]],
  [3, 'X----', [A, KEPT, A, O]],
  [2, '0-X-X', [A, A, A, A]],
  [2, '00X0X', [A, A, A, A]],
  [2, '0-X--', [O, O, A, O]],
  [2, '----0', [O, O, A, O]],
  [2, '----X', [I, KEPT, A, O]],
] as const

for (const [DatapointsToAlarm, points, states] of EXAMPLES) {
  test(`${DatapointsToAlarm} out of 3 with the data points ${points} is evaluated as AWS documents`, (t) => {
    const breaches = points.split('').map((point) => (point === '-' ? undefined : point === 'X'))
    const evaluated = (['missing', 'ignore', 'breaching', 'notBreaching'] as const).map((TreatMissingData) =>
      stateFor({ EvaluationPeriods: 3, DatapointsToAlarm, TreatMissingData }, breaches),
    )
    t.deepEqual(evaluated, [...states])
  })
}
