export interface TwoFiles {
  readonly expected: Uint8Array<ArrayBuffer> | string;
  readonly actual: Uint8Array<ArrayBuffer> | string;
  readonly layout?: string;
  readonly as?: string;
  readonly ignore?: readonly string[];
}

export function formOf({ expected, actual, layout, as, ignore = [] }: TwoFiles): FormData {
  const form = new FormData();
  form.set("expected", new Blob([expected]), "a.bin");
  form.set("actual", new Blob([actual]), "b.bin");
  if (layout !== undefined) form.set("layout", new Blob([layout]), "layout.ksy");
  if (as !== undefined) form.set("as", as);
  for (const rule of ignore) form.append("ignore", rule);
  return form;
}
