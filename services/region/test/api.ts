import { AUTHORIZATION, type JsonResponse, memoryCloudhsm } from '@hsmlab/aws-cloudhsm/testing'
import { openSessions } from '@hsmlab/aws-front'
import type { Json } from '@hsmlab/base'
import type { LabOptions } from '@hsmlab/controller/lab'
import { type EndpointEnv, regionEndpoint } from '../src/endpoint.ts'
import { controllerSide } from '../src/index.ts'
import { scriptedAudit } from './scripted-audit.ts'

/** The Region's endpoint on an in-memory controller, with scripted audit records. */
export const apiLab = async (options: LabOptions = {}, overrides: Partial<EndpointEnv> = {}) => {
  const audit = scriptedAudit()
  const api = await memoryCloudhsm(options, (env, labController) => {
    const { clock, random, logger } = env
    const controller = controllerSide({ controller: labController, random })
    const sessions = openSessions(env, new Uint8Array(32))
    const health = { isEmpty: true }
    return regionEndpoint({
      services: () => controller.services,
      controller,
      audit,
      clock,
      random,
      logger,
      sessions,
      health,
      ...overrides,
    })
  })
  /** Calls an operation of CloudWatch Logs. */
  const logs = async (operation: string, input: Json): Promise<JsonResponse> => {
    const authorization = AUTHORIZATION.replace('/cloudhsm/', '/logs/')
    const request = { 'x-amz-target': `Logs_20140328.${operation}`, authorization }
    const { status, headers, body } = await api.send(request, Buffer.from(JSON.stringify(input)))
    return { status, headers, body: JSON.parse(body) as Record<string, Json> }
  }
  return { ...api, logs, audit }
}
