import * as E from 'fp-ts/lib/Either.js'
import type { Call, Input, Service } from '@hsmlab/aws-front'
import { DEFAULT_LIMITS } from '@hsmlab/domain/cluster'
import type { Strictness } from '@hsmlab/ports'
import type { ControllerSide } from './controller-side.ts'

/** Reports the CloudHSM calls that succeed only with `--allow-hsm1` or `--hsm-quota`. The controller itself has no profile. */
export const withExtensions = (controller: ControllerSide, strictness: Strictness): ControllerSide => {
  const report = async (operation: string, input: Input, { caller }: Call): Promise<void> => {
    if (operation === 'CreateCluster' && input['HsmType'] === 'hsm1.medium') strictness.noteExtension('hsm1-cluster')
    if (operation !== 'CreateHsm' || !strictness.isChecked()) return
    const view = await controller.view()
    const { account, region } = caller.accountRegion
    const clusters = E.isLeft(view) ? [] : view.right.clusters
    const own = clusters.filter((each) => each.account === account && each.region === region)
    if (own.reduce((sum, { hsms }) => sum + hsms, 0) > DEFAULT_LIMITS.hsmsPerRegion)
      strictness.noteExtension('hsm-quota')
  }
  const reporting = (service: Service): Service => {
    const rows = { ...service.rows }
    for (const operation of ['CreateCluster', 'CreateHsm']) {
      const row = rows[operation]
      if (row === undefined) continue
      const run: typeof row.run = async (input, call) => {
        const outcome = await row.run(input, call)
        if (E.isRight(outcome)) await report(operation, input, call)
        return outcome
      }
      rows[operation] = { ...row, run }
    }
    return { ...service, rows }
  }
  return { ...controller, services: controller.services.map(reporting) }
}
