/** Calls the HTTP API of the instance that `hsmlab run` or `hsmlab env` selected. Throws the reason if it is rejected. */
export const hsmlab = async (method, path, body) => {
  const { HSMLAB_API_URL, HSMLAB_API_TOKEN } = process.env
  const answer = await fetch(`${HSMLAB_API_URL}/v1/${path}`, {
    method,
    headers: { authorization: `Bearer ${HSMLAB_API_TOKEN}`, 'content-type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  })
  const result = await answer.json()
  if (!answer.ok) throw Object.assign(new Error(result.message), { code: result.code })
  return result
}

/** Only the first run on an instance takes the checkpoint. Later runs return to it, which also cleans up after an interrupted run. */
export const startFromCheckpoint = () =>
  hsmlab('POST', 'reset').catch((error) => {
    if (error.code !== 'NoCheckpoint') throw error
    return hsmlab('POST', 'checkpoint')
  })

/** `hsmlab chaos explore` names the test in each finding. Resolves to false if that command repeats only another test. */
export const beginTest = async (name) => {
  const { HSMLAB_RUN, HSMLAB_TEST } = process.env
  if (HSMLAB_TEST && HSMLAB_TEST !== name) return false
  if (HSMLAB_RUN) await hsmlab('POST', 'test', { name })
  return true
}

/** Resets the instance, and reports the faults of the test that hit no call. */
export const endTest = async () => {
  const { summary, isFailure } = await hsmlab('POST', 'missed-faults')
  await hsmlab('POST', 'reset')
  if (isFailure) throw new Error(summary)
  if (summary) console.warn(summary)
}
