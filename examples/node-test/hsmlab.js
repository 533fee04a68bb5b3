/** Calls the HTTP API of the instance that `hsmlab run` or `hsmlab env` selected. Throws the reason if it is rejected. */
export const hsmlab = async (method, path, body) => {
  const { HSMLAB_API_URL, HSMLAB_API_TOKEN } = process.env
  const answer = await fetch(`${HSMLAB_API_URL}/v1/${path}`, {
    method,
    headers: { authorization: `Bearer ${HSMLAB_API_TOKEN}`, 'content-type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  })
  const result = await answer.json()
  if (!answer.ok) throw new Error(result.message)
  return result
}
