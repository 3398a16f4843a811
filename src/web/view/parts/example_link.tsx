/** Opens an example. It is a button, so that a click before the scripts load is replayed. */
export function ExampleLink({ onClick, children }: { onClick(): void; children: string }) {
  return (
    <button type="button" class="link" onClick={onClick}>
      <span class="unseen">Example </span>
      {children}
    </button>
  );
}

export function TwoFilesExample({ onClick }: { onClick(): void }) {
  return <ExampleLink onClick={onClick}>two files from Python and Go</ExampleLink>;
}
