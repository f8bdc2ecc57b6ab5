/**
 * If something can't be drawn, a sentence stands in its place, and everything around it stays.
 */
import { Component } from 'react';
import type { ReactNode } from 'react';

interface BoundaryProps {
  readonly instead: ReactNode;
  readonly children: ReactNode;
}

export class Boundary extends Component<BoundaryProps, { readonly failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError(): { readonly failed: boolean } {
    return { failed: true };
  }

  override render(): ReactNode {
    return this.state.failed ? this.props.instead : this.props.children;
  }
}
