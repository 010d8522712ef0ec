/** A minimal browser for sign-in tests. It keeps cookies by host and port, and follows redirects. */
export class Browser {
  private readonly jars = new Map<string, Map<string, string>>();
  /** Every received Set-Cookie header, unchanged. */
  readonly received: string[] = [];

  cookies(origin: string): Map<string, string> {
    const { host } = new URL(origin);
    const jar = this.jars.get(host) ?? new Map<string, string>();
    this.jars.set(host, jar);
    return jar;
  }

  /** One request, redirects not followed. */
  async open(url: string, init: RequestInit = {}): Promise<Response> {
    const jar = this.cookies(url);
    const headers = new Headers(init.headers);
    if (jar.size > 0) headers.set('cookie', [...jar].map(([name, value]) => `${name}=${value}`).join('; '));
    const response = await fetch(url, { ...init, headers, redirect: 'manual' });
    for (const line of response.headers.getSetCookie()) {
      this.received.push(line);
      const [pair = '', ...attributes] = line.split(';');
      const [name = '', ...value] = pair.split('=');
      if (attributes.some((attribute) => attribute.trim() === 'Max-Age=0')) jar.delete(name);
      else jar.set(name, value.join('='));
    }
    return response;
  }

  /** Follows redirects until a final response, or until `stop` rejects the next URL. */
  async navigate(
    url: string,
    stop: (url: string) => boolean = () => false,
  ): Promise<{ readonly url: string; readonly response?: Response }> {
    for (let next = url, hops = 0; hops < 12; hops += 1) {
      if (stop(next)) return { url: next };
      const response = await this.open(next, { headers: { accept: 'text/html' } });
      const location = response.headers.get('location');
      if (location === null) return { url: next, response };
      next = new URL(location, next).href;
    }
    throw new Error('too many redirects');
  }
}
