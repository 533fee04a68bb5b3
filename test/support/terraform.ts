import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { type Instance, startInstance } from './instance.ts'
import { optionalTool } from './tools.ts'

/** An environment in which only hsmlab is contacted: providers come from a folder, and update checks and EC2 metadata lookups are off. */
const offline = async ({ data }: Instance, providers: string): Promise<Readonly<Record<string, string>>> => {
  const settings = join(data, 'terraform.rc')
  await writeFile(settings, `provider_installation {\n  filesystem_mirror {\n    path = "${providers}"\n  }\n}\n`)
  return {
    TF_CLI_CONFIG_FILE: settings,
    CHECKPOINT_DISABLE: '1',
    TF_IN_AUTOMATION: '1',
    TF_CLI_ARGS: '-no-color',
    AWS_EC2_METADATA_DISABLED: 'true',
  }
}

const PROVIDERS = { 5: "terraform's AWS provider", 6: "terraform's AWS provider 6" } as const

/**
 * Starts an instance with an environment for Terraform and a major version of its AWS provider. Returns `undefined` if either is missing.
 */
export const withProvider = async (
  t: ExecutionContext,
  version: keyof typeof PROVIDERS,
  ...args: ReadonlyArray<string>
) => {
  const [terraform, providers] = [optionalTool(t, 'terraform'), optionalTool(t, PROVIDERS[version])]
  if (terraform === undefined || providers === undefined) return undefined
  const instance = await startInstance(t, { permanent: true, args })
  return { terraform, instance, surroundings: await offline(instance, providers) }
}

/** Like `withProvider`, with version 5, which `.ci/run` installs. */
export const withTerraform = (t: ExecutionContext, ...args: ReadonlyArray<string>) => withProvider(t, 5, ...args)
