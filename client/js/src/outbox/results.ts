/** Brings the query results of different libraries into one form. */

/** Unwraps the `[rows, metadata]` of Sequelize and TypeORM, and undoes a transform such as `postgres.pascal`. */
export function plainRows<Row>(result: Row[]): Row[] {
  const [first, second] = result;
  const hasMetadata = result.length === 2 && Array.isArray(first) && !Array.isArray(second);
  return (hasMetadata ? (first as Row[]) : result).map(withLowerCaseColumns);
}

function withLowerCaseColumns<Row>(row: Row): Row {
  const columns = Object.entries(Object(row) as Record<string, unknown>);
  if (columns.every(([name]) => name === name.toLowerCase())) return row;
  return Object.fromEntries(columns.map(([name, value]) => [name.toLowerCase(), value])) as Row;
}
