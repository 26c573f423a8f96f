"""Earlier releases, their stored data, and installed systems."""
