interface HeapUsage {
  readonly usedSize: number;
  readonly backingStorageSize: number;
}

export class Inspector {
  private readonly socket: WebSocket;
  private sent = 0;

  private constructor(socket: WebSocket) {
    this.socket = socket;
  }

  static async open(inspector: URL): Promise<Inspector> {
    const listed = await fetch(`http://${inspector.host}/json`);
    const isolates = (await listed.json()) as { id: string; webSocketDebuggerUrl: string }[];
    const own = isolates.find(({ id }) => id.startsWith("core:user"));
    if (own === undefined) throw new Error("the Worker has no inspector");
    const socket = new WebSocket(own.webSocketDebuggerUrl);
    await new Promise((resolve, reject) => {
      socket.addEventListener("open", resolve);
      socket.addEventListener("error", reject);
    });
    return new Inspector(socket);
  }

  /**
   * workerd only collects garbage while the Worker is busy, so `request` is repeated until the
   * collection is done.
   */
  async collectGarbage(request: () => Promise<unknown>): Promise<void> {
    let isCollected = false;
    this.ask("HeapProfiler.collectGarbage").then(() => {
      isCollected = true;
    });
    while (!isCollected) await request();
  }

  /** The size of all heap objects, including garbage, and of all buffers, in megabytes. */
  async held(): Promise<number> {
    const { usedSize, backingStorageSize } = await this.ask<HeapUsage>("Runtime.getHeapUsage");
    return (usedSize + backingStorageSize) / 1024 / 1024;
  }

  /**
   * Like {@link held}, without garbage. Buffers are freed in the background, so this collects
   * twice.
   */
  async retained(origin: string): Promise<number> {
    const request = async () => (await fetch(`${origin}/healthz`)).text();
    await this.collectGarbage(request);
    await this.collectGarbage(request);
    return this.held();
  }

  private async ask<T>(method: string): Promise<T> {
    const id = ++this.sent;
    const answer = new Promise<T>((resolve) => {
      const take = ({ data }: { readonly data: unknown }): void => {
        const message = JSON.parse(String(data)) as { id?: number; result: T };
        if (message.id !== id) return;
        this.socket.removeEventListener("message", take);
        resolve(message.result);
      };
      this.socket.addEventListener("message", take);
    });
    this.socket.send(JSON.stringify({ id, method }));
    return answer;
  }

  close(): void {
    this.socket.close();
  }
}
